/**
 * The command that installs these tarballs. It names each one, because the shells of Windows do not expand `*`.
 * @param {readonly string[]} files
 * @param {NodeJS.Platform} platform
 * @returns {string}
 */
export function installCommand(files, platform = process.platform) {
  const quote = (file) => (platform === 'win32' ? `"${file}"` : `'${file.replaceAll("'", "'\\''")}'`);
  return `npm install ${files.map((file) => (/^[\w./:-]+$/.test(file) ? file : quote(file))).join(' ')}`;
}
