/** Guesses the format of a text value. */

export type ValueLanguage = 'json' | 'yaml' | 'xml' | 'text';

const looksLikeJson = /^\s*(?:\{\s*["}]|\[\s*[[{"\d\]tfn-])/;
const looksLikeXml = /^\s*<(?:\?xml|!DOCTYPE|!--|[A-Za-z_][\w:.-]*[\s/>])/;
const yamlHeader = /^(?:%YAML|---\s)/;
const yamlLine = /^\s*(?:- |-$|[\w."'/-]+:(?:\s|$))/;

const sampleLinesMax = 50;

export function guessLanguage(text: string): ValueLanguage {
  if (looksLikeJson.test(text)) return 'json';
  if (looksLikeXml.test(text)) return 'xml';
  if (yamlHeader.test(text)) return 'yaml';
  const lines = text
    .slice(0, 10_000)
    .split('\n', sampleLinesMax)
    .filter((line) => line.trim() !== '' && !line.trimStart().startsWith('#'));
  const yaml = lines.filter((line) => yamlLine.test(line)).length;
  return lines.length >= 2 && yaml / lines.length > 0.8 ? 'yaml' : 'text';
}
