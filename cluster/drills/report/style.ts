/** The styles that a drill report adds to the common page, including a print layout. */
import { savedLaneStyle } from '#api/timeline/saved-timeline.ts';

const head = `
.title{display:flex;align-items:baseline;justify-content:space-between;gap:4px 24px;flex-wrap:wrap}
.facts{color:var(--ink-3);font-size:13px;margin-top:4px}
.mistake{margin-top:10px;padding:8px 14px;border-left:4px solid var(--bad);border-radius:4px;background:var(--bad-soft)}
.mistake b{font-size:17px;font-weight:600}.mistake .typed{white-space:pre-wrap;overflow-wrap:anywhere}
.verdicts{display:grid;grid-template-columns:repeat(3,minmax(0,1fr));gap:10px;margin-top:10px}
.verdicts>:nth-child(4){grid-column:1/-1}
.verdicts>div{padding:6px 14px;border:1px solid var(--line);border-radius:8px}
.verdicts dt{font-weight:600}.verdicts dd+dd{font-size:13px;color:var(--ink-2);overflow-wrap:anywhere}
.yes .state{color:var(--ok)}.no .state{color:var(--bad)}.accepted .state,.unknown .state{color:var(--warn)}
.takeaways{margin-top:10px;padding:4px 20px;border-radius:8px;background:var(--sunken)}
.takeaways>div{display:grid;grid-template-columns:128px minmax(0,1fr);gap:0 16px;padding:10px 0;align-items:baseline}
.takeaways>div+div{border-top:1px solid var(--line)}
.takeaways dt{font-size:13px;font-weight:600;color:var(--ink-3)}
.takeaways b{font-size:16px;font-weight:600}.takeaways b code{font-size:14px;font-weight:600}
.takeaways p{color:var(--ink-2)}
.takeaways .excerpt{margin:4px 0;padding-left:10px;border-left:2px solid var(--strong);font-size:12px}
.links{display:flex;flex-wrap:wrap;gap:2px 20px}
button{padding:0;border:0;background:none;font:inherit;color:var(--accent);text-decoration:underline;
text-underline-offset:2px;cursor:pointer}
section.outcome{margin-top:10px}
.result{margin-top:12px;display:grid;grid-template-columns:auto minmax(0,1fr);gap:4px 28px;align-items:center}
.total{font-size:44px;line-height:1;font-weight:650;letter-spacing:-.03em}
.total small{font-size:15px;letter-spacing:0;font-weight:400;margin-left:6px}
.state{display:inline-flex;align-items:center;gap:8px;font-size:19px;font-weight:650}
.state svg{width:20px;height:20px;fill:none;stroke:currentcolor;stroke-width:2.4;stroke-linecap:round;
stroke-linejoin:round}
.passed .state{color:var(--ok)}.failed .state{color:var(--bad)}.aborted .state,.recoveredUnsafely .state{color:var(--warn)}
.why{list-style:none;padding:0;color:var(--ink-2);margin-top:10px;font-size:14px}
.bar{display:flex;gap:3px;margin-top:6px}
.bar .penalties i{background:var(--bad)}
.bar span{height:8px;background:var(--line);display:block}
.bar i{display:block;height:100%;background:var(--ink)}
.bar small{display:block;padding:5px 6px 0 0;white-space:nowrap}
.bar b{font-weight:600;color:var(--ink)}
.figures{display:grid;grid-template-columns:repeat(5,1fr);margin-top:14px;border-block:1px solid var(--line)}
.figures div{padding:10px 12px 10px 16px;border-left:1px solid var(--line)}
.figures div:first-child{border-left:0;padding-left:0}
.figures dt{font-size:13px;color:var(--ink-3)}
.figures dd{font-size:20px;line-height:1.35;font-weight:600;letter-spacing:-.01em;white-space:nowrap}
.figures dd+dd{font-size:13px;font-weight:400;letter-spacing:0;color:var(--ink-3);white-space:normal}
.figures .bad{color:var(--bad)}`;

const chart = `
.chart{margin-top:10px}
.story{list-style:none;padding:0;margin-top:8px;columns:2;column-gap:36px}
.story li{display:grid;grid-template-columns:62px minmax(0,1fr);break-inside:avoid;padding:3px 0;margin:0;font-size:14px}
.story code.typed{white-space:pre-wrap;overflow-wrap:anywhere}
.story time{color:var(--ink-3)}.story .ensemble{color:var(--ink-2)}.story .fault,.story .unsafe{color:var(--bad)}
.story .well{color:var(--ok)}`;

const parts = `
.score{margin-top:10px}.score td{border-bottom:0;padding-block:4px}
.score td:first-child{white-space:nowrap;font-weight:600;width:110px}.score .number{width:1%}
summary{margin-top:10px;font-size:14px;color:var(--ink-3);cursor:pointer}
.steps code.typed{white-space:pre-wrap;overflow-wrap:anywhere}
.less{font-weight:600}.lost-points{color:var(--bad);font-weight:600}
.unsafe-act{color:var(--bad)}.unsafe-act b{font-weight:600}
.tag{display:inline-block;font-size:12px;line-height:18px;padding:0 6px;border-radius:3px;
background:var(--sunken);color:var(--ink-2)}
.counter{margin-top:14px;border:1px solid var(--line);overflow-x:auto;background:var(--page)}
.counter img{display:block;max-width:none}
.pair{display:grid;grid-template-columns:150px 1fr;gap:10px 20px}.pair dt{color:var(--ink-3);font-size:14px}
.columns{display:grid;grid-template-columns:1fr 1fr;gap:12px 32px}.columns ol{font-size:14px;margin-top:7px}
.excerpt{display:block;margin-top:4px;color:var(--ink-2)}
.runs{display:grid;grid-template-columns:minmax(0,1fr) minmax(0,1.3fr);gap:32px;align-items:center}
.trend{position:relative;height:110px}.trend svg{width:100%;height:100%;overflow:visible}
.trend path{fill:none;stroke:var(--strong);stroke-width:1.5;vector-effect:non-scaling-stroke}
.trend i{position:absolute;width:9px;height:9px;margin:-4.5px;border-radius:50%;background:var(--page);
box-shadow:inset 0 0 0 2px var(--strong)}
.trend i.now{background:var(--accent);box-shadow:none}
.trend em{position:absolute;font-style:normal;font-size:12px;transform:translate(-50%,-24px);font-weight:600}
footer{margin-top:52px;padding-top:14px;border-top:1px solid var(--line);color:var(--ink-3);font-size:13px}`;

const narrow = `
@media screen and (max-width:720px){main,.report{padding:24px 16px 48px}.figures{grid-template-columns:1fr 1fr}
.figures div{border-left:0;padding-left:0;border-top:1px solid var(--line)}.figures div:nth-child(-n+2){border-top:0}
.story{columns:1}
.runs,.columns,.verdicts{grid-template-columns:1fr}
.pair,.takeaways>div{grid-template-columns:minmax(0,1fr);gap:2px}
.pair dd{margin-bottom:12px}
.bar small{display:none}h1{font-size:22px}}`;

const printed = `
@page{size:A4;margin:15mm 14mm}
@media print{body{font-size:10pt}main,.report{max-width:none;padding:0}section{margin-top:26px}
h1{font-size:21pt}
h2{font-size:12pt;break-after:avoid}
h3{break-after:avoid}
table,.story li{font-size:9pt}
.total{font-size:30pt}
details::details-content{content-visibility:visible}
.figures dd{font-size:14pt}
tr,.chart,.result,.figures,.runs,.counter{break-inside:avoid}
.counter img{max-width:100%}thead{display:table-header-group}}`;

export const reportStyle = [head, savedLaneStyle, chart, parts, narrow, printed].join('');
