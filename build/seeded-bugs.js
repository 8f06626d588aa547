// `npm run seeded-bugs`: mutation testing of the simulator's invariant checkers.
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { readArguments } from './read-arguments.js';
import { seededBugs } from './seeded-bugs/bugs.js';
import { hunt } from './seeded-bugs/hunt.js';

/** Each simulation uses one core, and the CI machines have two. */
const concurrency = 2;
const usage = `Usage: npm run seeded-bugs -- [--only NAME,NAME] [--json]
Runs the simulator with each seeded bug and reports the checker and seed that catch it.`;

/** @typedef {import('./seeded-bugs/mutation.js').SeededBug} SeededBug */
/** @typedef {import('./seeded-bugs/profiles.js').ProfileName} ProfileName */

/**
 * `wrong` explains why the bug does not count as caught, or is null if it does.
 * @typedef {object} Outcome
 * @property {SeededBug} bug
 * @property {import('./seeded-bugs/hunt.js').Catch | null} caught
 * @property {number} seconds
 * @property {string | null} wrong
 */

/**
 * @param {readonly SeededBug[]} bugs @param {(outcome: Outcome) => void} [onOutcome] @returns {Promise<readonly Outcome[]>}
 */
export function runSeededBugs(bugs, onOutcome = () => undefined) {
  return inParallel(bugs, async (bug) => {
    const { caught, seconds, failure } = await hunt(bug);
    const outcome = { bug, caught, seconds, wrong: failureReason(bug, caught, failure) };
    onOutcome(outcome);
    return outcome;
  });
}

/**
 * Reruns the same seeds on unmodified code to rule out false positives.
 * @param {readonly Outcome[]} outcomes
 * @returns {Promise<readonly { engine: string, profile: ProfileName, seeds: number, complaint: string | null }[]>}
 */
export function runControls(outcomes) {
  /** @type {Map<string, { engine: string, profile: ProfileName, seeds: number }>} */
  const controls = new Map();
  for (const { bug, caught } of outcomes) {
    const { engine = 'raft', profile } = bug;
    const seeds = Math.max(controls.get(`${engine}-${profile}`)?.seeds ?? 1, caught?.seed ?? 1);
    controls.set(`${engine}-${profile}`, { engine, profile, seeds });
  }
  return inParallel([...controls], async ([name, { engine, profile, seeds }]) => {
    const { caught, failure } = await hunt({ name: `control-${name}`, edits: [], engine, profile, seeds });
    const complaint = caught === null ? failure : `seed ${caught.seed}: ${caught.checker}: ${caught.message}`;
    return { engine, profile, seeds, complaint };
  });
}

/** @param {SeededBug} bug @param {Outcome['caught']} caught @param {string | null} failure */
function failureReason(bug, caught, failure) {
  if (failure !== null) return failure;
  if (caught === null) return `not caught in ${bug.seeds} seeds`;
  if (!caught.message.includes(bug.message ?? '')) return `expected "${bug.message}": ${caught.message}`;
  return bug.caughtBy.includes(caught.checker)
    ? null
    : `expected ${bug.caughtBy.join(' or ')}: ${caught.message}`;
}

/** @template Item, Value @param {readonly Item[]} items @param {(item: Item) => Promise<Value>} task @returns {Promise<Value[]>} */
async function inParallel(items, task) {
  /** @type {Value[]} */
  const values = [];
  let next = 0;
  const work = async () => {
    while (next < items.length) {
      const index = next;
      next += 1;
      values[index] = await task(/** @type {Item} */ (items[index]));
    }
  };
  await Promise.all(Array.from({ length: concurrency }, work));
  return values;
}

/** @param {Outcome} outcome */
function formatRow({ bug, caught, seconds, wrong }) {
  const checker = caught === null ? '-' : caught.checker;
  const seed = caught === null ? '-' : String(caught.seed);
  return [
    bug.name.padEnd(36),
    checker.padEnd(30),
    seed.padStart(4),
    seconds.toFixed(1).padStart(7),
    wrong ?? '',
  ].join(' ');
}

async function main() {
  const { values } = readArguments(usage, () =>
    parseArgs({ options: { only: { type: 'string' }, json: { type: 'boolean', default: false } } }),
  );
  const requested = values.only?.split(',') ?? seededBugs.map(({ name }) => name);
  const bugs = seededBugs.filter(({ name }) => requested.includes(name));
  if (bugs.length < requested.length) {
    const names = seededBugs.map(({ name }) => name).join('\n  ');
    console.error(`Unknown name in --only ${requested.join(',')}. Seeded bugs:\n  ${names}`);
    process.exitCode = 2;
    return;
  }
  if (!values.json) console.log(`${'bug'.padEnd(36)} ${'caught by'.padEnd(30)} seed seconds`);
  const outcomes = await runSeededBugs(bugs, (outcome) => {
    if (!values.json) console.log(formatRow(outcome));
  });
  const controlResults = await runControls(outcomes);
  const missed = outcomes.filter(({ wrong }) => wrong !== null);
  const falsePositives = controlResults.filter(({ complaint }) => complaint !== null);
  if (values.json) {
    const bugResults = outcomes.map(({ bug, ...rest }) => ({ name: bug.name, breaks: bug.breaks, ...rest }));
    console.log(JSON.stringify({ bugs: bugResults, controls: controlResults }, null, 2));
  } else {
    for (const { engine, profile, seeds, complaint } of controlResults)
      console.log(`control run: ${engine}, ${profile}, seeds 1 to ${seeds}: ${complaint ?? 'no violations'}`);
    console.log(`${outcomes.length - missed.length} of ${outcomes.length} seeded bugs caught`);
  }
  process.exitCode = missed.length === 0 && falsePositives.length === 0 ? 0 : 1;
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) await main();
