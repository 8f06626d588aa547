/** What can be wrong with a drill file, in Chinese: a row for each sentence that the checks of this folder write. */

const kinds: Readonly<Record<string, string>> = {
  'a text': '文本',
  'a number': '数字',
  'a whole number': '整数',
  'true or false': 'true 或 false',
  'a list': '列表',
  'fields with values': '带值的字段',
  number: '数字',
  list: '列表',
};
const kind = (name = ''): string =>
  kinds[name] ?? (name.startsWith('one of ') ? `${name.slice(7)} 之一` : name);

const rows: readonly (readonly [pattern: RegExp, chinese: (...parts: readonly string[]) => string])[] = [
  [/^It is missing\.$/, () => '缺少此项。'],
  [/^There is no field "(.+)" here\.$/, (name) => `此处没有字段“${name}”。`],
  [/^(.+) is not possible here\.$/, (value) => `此处不能使用 ${kind(value)}。`],
  [/^It should be (.+), not (.+)\.$/, (wanted, found) => `此处应为${kind(wanted)}，而不是 ${kind(found)}。`],
  [/^(.+) cannot be a name: (.+)\.$/, (name, why) => `${name} 不能用作名称：${why}。`],
  [
    /^It has (\d+) names, and the ensemble (\d+) members\.$/,
    (names, size) => `有 ${names} 个名称，而集群只有 ${size} 个成员。`,
  ],
  [/^Only one member can be the leader\.$/, () => '只能有一个成员是领导者。'],
  [
    /^Of (\d+) members one leads: (\d+) are too many followers\.$/,
    (size, many) => `${size} 个成员中有一个是领导者，不可能有 ${many} 个跟随者。`,
  ],
  [/^"(.+)" names another wrong way already\.$/, (name) => `已有另一种错误做法名为“${name}”。`],
  [
    /^Within (.+), nobody can recover at par \((.+)\) and hold for (.+)\.$/,
    (limit, par, hold) => `在 ${limit} 内，不可能按标准用时（${par}）恢复并保持 ${hold}。`,
  ],
  [
    /^An autopilot that asks/,
    () =>
      '自动恢复若请求人工处理，就应留下要做的步骤；若能自行解决，则不应有步骤：`outcome` 与 `steps` 必须相符。',
  ],
  [
    /^A passive drill has a twin/,
    () => '需要人工恢复的演练还须有启用自动恢复的版本：请说明启用哪些策略，以及能否解决。',
  ],
  [
    /^There is no member (\d+): the ensemble has (\d+)\.$/,
    (id, size) => `没有成员 ${id}：集群共有 ${size} 个成员。`,
  ],
  [
    /^(\$.+) stands for nobody in the cast/,
    (name) => `${name} 不是 cast 中的成员，也不是前面步骤保存的内容。`,
  ],
  [/^Lists and fields lie more than (\d+) levels/, (levels) => `此处列表和字段的嵌套超过 ${levels} 层。`],
  [/^A mapping has more than (\d+) fields/, (most) => `此处的映射超过 ${most} 个字段。`],
  [/^Not YAML(?: that can be read)?: (.+)$/s, (why) => `不是有效的 YAML：${why}`],
  [/^It is longer than the (\d+) characters/, (most) => `长度超过演练允许的 ${most} 个字符。`],
  [
    /^"(.+)" has this id already\. Give this drill one of its own, such as (.+)\.$/,
    (title, id) => `“${title}”已使用此标识。请为这个演练另取一个，例如 ${id}。`,
  ],
  [/^There is no probe "(.+)"\.$/, (name) => `没有名为“${name}”的探测项。`],
  [/^This probe finds a list: say/, () => '该探测项得到的是列表：请说明应包含或排除什么，或应有多少项。'],
  [
    /^This probe finds (.+), not (.+)\.$/,
    (finds, found) => `该探测项得到的是${kind(finds)}，而不是 ${kind(found.replace(/^a /, ''))}。`,
  ],
  [/^This probe never finds (.+)\.$/, (value) => `该探测项永远不会得到 ${value}。`],
  [/^There is no command "(.+)"\.$/, (name) => `没有命令“${name}”。`],
  [
    /^"(.+)" reaches beyond the run's own ensemble/,
    (name) => `“${name}”会触及演练集群以外的内容，任何演练都不允许。`,
  ],
  [/^An operator in a drill has no "(.+)"\.$/, (name) => `演练中的操作者不能使用“${name}”。`],
  [/^"(.+)" is (.+)\.$/, (target, why) => `“${target}”不是有效的目标：${why}。`],
  [/^(.+): (.+)\.$/s, (value, why) => `${value} 不符合要求：${why}。`],
];

/** The sentence itself where there is no other. */
export function reasonInChinese(reason: string): string {
  for (const [pattern, chinese] of rows) {
    const found = pattern.exec(reason);
    if (found !== null) return chinese(...found.slice(1));
  }
  return reason;
}
