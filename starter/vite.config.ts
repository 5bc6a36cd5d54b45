// The build of the server. Each module stays a file, so that a script, such as a drill, can import dist/app.js.
const rolldownOptions = { output: { preserveModules: true } };
export default { build: { ssr: 'src/server.ts', sourcemap: true, rolldownOptions } };
