/** Guesses the format of a text value. */

export type ValueLanguage = 'json' | 'yaml' | 'xml' | 'text';

const looksLikeJson = /^\s*(?:\{\s*["}]|\[\s*[[{"\d\]tfn-])/;
const looksLikeXml = /^\s*<(?:\?xml|!DOCTYPE|!--|[A-Za-z_][\w:.-]*[\s/>])/;
const beginsAsYaml = /^(?:%YAML|---\s)/;
const yamlLine = /^\s*(?:- |-$|[\w."'/-]+:(?:\s|$))/;

const linesMax = 50;

export function guessLanguage(text: string): ValueLanguage {
  if (looksLikeJson.test(text)) return 'json';
  if (looksLikeXml.test(text)) return 'xml';
  if (beginsAsYaml.test(text)) return 'yaml';
  const lines = text
    .slice(0, 10_000)
    .split('\n', linesMax)
    .filter((line) => line.trim() !== '' && !line.trimStart().startsWith('#'));
  const yaml = lines.filter((line) => yamlLine.test(line)).length;
  return lines.length >= 2 && yaml / lines.length > 0.8 ? 'yaml' : 'text';
}
