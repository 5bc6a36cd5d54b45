import { expect } from 'chai';
import { before, describe, it } from 'mocha';
import { generateFiles } from '../src/reference/generate.js';
import { GENERATED } from '../src/reference/markdown.js';
import { Repository } from '../src/repository.js';

describe('the generated reference', function () {
  this.timeout(300_000);
  const repository = new Repository();
  let files: Map<string, string>;
  before(async () => {
    files = await generateFiles(repository);
  });

  it('is up to date; `npm run docs` writes it', () => {
    expect([...repository.filesIn(GENERATED), 'llms.txt']).to.have.members([...files.keys()]);
    for (const [file, text] of files) expect(repository.read(file), file).to.equal(text);
  });

  for (const [page, row] of Object.entries({
    options: /^\| `bootstrap` \| .*`manual`/m,
    settings: /^\| `limits.maxEntryBytes` \| 2 MiB \| node \| Largest command/m,
    errors: /^\| `GROUP_EXISTS`, `GROUP_REMOVED` \| A new group/m,
    limits: /^\| Bytes .* \| 256 KiB \|$/m,
    metrics: /^\| `lol_credential_expiry_timestamp_seconds` \| gauge \| `kind`, `name` \|/m,
    kvs: /^\| `--bootstrap <auto\\\|manual>` \| .*default: auto.*KVS_BOOTSTRAP/m,
    raftctl: /^### raftctl snapshot save$/m,
  }))
    it(`takes the page ${page} from the sources`, () => {
      expect(files.get(`${GENERATED}/${page}.md`)).to.match(row);
    });
});
