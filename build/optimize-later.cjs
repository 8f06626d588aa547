// Preloaded into the programs that the slow tests start on Node 20. Most of them end within seconds, so the early
// optimization of that version costs more CPU time than it saves. NODE_OPTIONS does not accept this flag itself.
if (process.version.startsWith('v20.')) require('node:v8').setFlagsFromString('--interrupt-budget=1000000');
