// The build of the server. One file for all modules would rename variables, and lol would report changed commands.
export default { build: { ssr: 'src/server.ts', rolldownOptions: { output: { preserveModules: true } } } };
