// Prints the CRC-32C of the standard input, and whether WebAssembly computed it.
import { buffer } from 'node:stream/consumers';
import { makeFoldingChecksum } from '../../src/model/checksum/folding.js';
import { crc32c, crc32cOf } from '../../src/model/crc32c.js';

const checksum = crc32c(await buffer(process.stdin));
process.stdout.write(JSON.stringify({ isFolded: makeFoldingChecksum(crc32cOf) !== undefined, checksum }));
