import { expect } from 'chai';
import { directoryApp, directoryCodec } from '../../src/directory/directory-app.js';
import type { MapChange } from '../../src/index.js';
import { ServiceSwitch, type ServiceSwitchDeps } from '../../src/switch/service-switch.js';
import { changed, declared, type Facts, mapOf, viewOf } from '../support/reports.js';

/** Four hosts, of which h4 has no replica. It records the steps of the switch. */
class Service {
  map = mapOf(4, {}, ['m']);
  facts: Facts = { change: declared() };
  readonly steps: string[] = [];
  readonly switch: ServiceSwitch;

  constructor(saveBackups: () => string | undefined = () => undefined) {
    const clientOf = (group: string) => ({
      raiseClusterVersion: async (version: number) => void this.steps.push(`raise ${group.slice(0, 5)} ${version}`),
      call: async (...[, , , { node }]: [string, string, Uint8Array, { node: string }]) =>
        Buffer.from(JSON.stringify(viewOf(this.map, this.facts).reports[node.slice('mem:'.length)])),
    });
    const groups = { call: (group: string, _: unknown, run: (client: unknown) => unknown) => run(clientOf(group)) };
    const change = async (each: MapChange) => {
      this.map = changed(this.map, each);
      this.steps.push(JSON.stringify(this.map.lastVersion));
      return this.map;
    };
    this.switch = new ServiceSwitch({
      directory: { read: async () => this.map, change },
      groups: groups as ServiceSwitchDeps['groups'],
      build: () => ({ id: 'a', version: 1, endsCalls: true, obstacles: [] }),
      saveBackups: async () => {
        this.steps.push('backup');
        return saveBackups();
      },
      onObstacle: () => undefined,
    });
  }

  advance(): Promise<boolean> {
    return this.switch.advance(viewOf(this.map, this.facts), new AbortController().signal);
  }
}

const onH4 = (build: object) => declared((id) => (id === 'h4' ? build : {}));
const RAISES = ['raise main 11', 'raise shard 11', 'raise direc 11'];

describe('the switch of a sharded service', () => {
  it('saves a backup, raises the directory last, proposes the version, and only then makes it final', async () => {
    const service = new Service();
    await service.advance();
    expect(service.steps).to.deep.equal(['backup', ...RAISES, '{"version":1,"isFinal":false}']);
    await service.advance();
    expect(service.map.lastVersion).to.deep.equal({ version: 1, isFinal: true });
  });

  const deposed: Facts['change'] = (report) =>
    declared()({ ...report, replicas: report.replicas.map((each) => ({ ...each, term: report.id === 'h2' ? 2 : 1 })) });
  const obstacles: Record<string, Facts> = {
    'h4 does not respond': { change: declared(), down: ['h4'] },
    'h4 runs a release before 0.5.0': { change: (report) => (report.id === 'h4' ? report : declared()(report)) },
    'h4 runs version 2': { change: onH4({ version: 2 }) },
    'h4 has found that it is slow': { change: onH4({ obstacles: ['it is slow'] }) },
    'group main has version 2': { change: declared(undefined, (group) => (group === 'main' ? { version: 2 } : {})) },
    'group main has no leader': { change: deposed },
  };
  for (const [text, facts] of Object.entries(obstacles))
    it(`changes nothing while ${text}`, async () => {
      const service = new Service();
      service.facts = facts;
      await service.advance();
      expect(service.steps).to.deep.equal([]);
      expect(service.switch.obstacles[0]).to.include(text);
    });

  it('raises nothing without a backup, or if a host is rolled back meanwhile', async () => {
    const full = new Service(() => 'no space');
    const rolledBack: Service = new Service(() => void (rolledBack.facts = { change: onH4({ endsCalls: false }) }));
    for (const service of [full, rolledBack]) {
      await service.advance();
      expect(service.steps).to.deep.equal(['backup']);
    }
  });

  it('raises a service that logs changes, and saves no backup of it', async () => {
    const service = new Service();
    service.facts = { change: declared(undefined, () => ({ hasCalls: false })) };
    await service.advance();
    expect(service.steps).to.deep.equal(RAISES);
  });
});

describe('the last version in the map', () => {
  const set = (version: number, isFinal: boolean, expected = 0) =>
    ({ type: 'lastVersion', version, isFinal, expected }) as const;

  it('is proposed first, and never changes once it is final', () => {
    let map = mapOf(3);
    const change = (version: number, isFinal: boolean) => () => (map = changed(map, set(version, isFinal, map.epoch)));
    change(1, false)();
    expect(change(2, true)).to.throw('has not been proposed');
    for (const isFinal of [false, true, false]) change(2, isFinal)();
    expect(change(3, false)).to.throw('version 2 for good');
    expect(map.lastVersion).to.deep.equal({ version: 2, isFinal: true });
  });

  it('stays out of a directory that 0.4.0 may run', () => {
    const validate = (clusterVersion: number) => () =>
      directoryApp().validate?.(directoryCodec.command.encode(set(1, false)), { clusterVersion });
    expect(validate(10)).to.throw('needs cluster version 11');
    expect(validate(11)).not.to.throw();
  });
});
