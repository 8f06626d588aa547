/** The application that owns the tree of a run: it builds the tree, and keeps working while the commands run. */
import type { SeededRandom } from '#base/seeded-random.ts';
import { createPart, openAcl, type ZkClient } from '#client/client.ts';
import { expectSuccess } from '#client/testing/outcomes.ts';
import type { Acl } from '#engine/store/records.ts';
import type { TreeWrite } from '#engine/store/requests.ts';
import { digestIdOf } from '#features/production/remote/tree/testing/store-sessions.ts';
import type { ObservedTree } from './observed-tree.ts';
import type { WriteRules } from './write-rules.ts';

const user = (name: string): Acl => ({ ...digestIdOf(`${name}:secret`), permissions: 31 });
const everyone = (permissions: number): Acl => ({ scheme: 'world', id: 'anyone', permissions });
/** The last one lets a client without a login create children, but hides the password hashes from it. */
const protectedAcls: readonly (readonly Acl[])[] = [
  [user('ann')],
  [user('ann'), user('app')],
  [user('ann'), everyone(1)],
  [user('ann'), everyone(15)],
];

export class OtherClient {
  readonly #client: ZkClient;
  readonly #random: SeededRandom;
  readonly #rules: WriteRules;
  #values = 0;

  /** `client` is a super user. */
  constructor(
    client: ZkClient,
    { random, rules }: { readonly random: SeededRandom; readonly rules: WriteRules },
  ) {
    this.#client = client;
    this.#random = random;
    this.#rules = rules;
  }

  /** No two values of a run are equal. `open` has the permissions of everyone on the znode that is to hold it. */
  newValue(open: number): string {
    this.#values += 1;
    const value = `${open & 1 ? 'public' : 'secret'}-${this.#values}`;
    if (!(open & 1)) this.#rules.addSecret(value);
    return value;
  }

  async createTree(root: string, depth: number): Promise<void> {
    const random = this.#random;
    const acl = random.below(5) < 2 ? openAcl : random.pick(protectedAcls);
    const data = Buffer.from(this.newValue(acl.find(({ scheme }) => scheme === 'world')?.permissions ?? 0));
    const versions = Array.from(
      { length: random.pick([0, 0, 1, 3, 40]) },
      (_, version): TreeWrite => ({ kind: 'setData', path: root, data, version }),
    );
    await expectSuccess(this.#client.multi([createPart({ path: root, data, acl }), ...versions]));
    for (const name of depth > 0 ? ['a', 'b', 'c'] : [])
      if (random.below(3) > 0) await this.createTree(`${root}/${name}`, depth - 1);
  }

  /** Deletes a leaf, sets a value or adds a child, and returns what it did. `paths` are the preferred znodes. */
  async work(tree: ObservedTree, paths: readonly string[]): Promise<string> {
    const random = this.#random;
    const [root = '', ...all] = tree.keys();
    const preferred = paths.filter((path) => tree.get(path)?.children === 0);
    const path = random.pick(preferred.length > 0 ? preferred : all.length > 0 ? all : [root]);
    const { children = 0, open = 0 } = tree.get(path) ?? {};
    const choice = random.below(preferred.length > 0 ? 3 : 4);
    if (children === 0 && path !== root && choice < 2) {
      await expectSuccess(this.#client.delete({ path }));
      this.#rules.consume(path);
      return `deletes ${path}`;
    }
    if (choice === 3 && !tree.has(`${path}/d`)) {
      await this.createTree(`${path}/d`, 0);
      return `creates ${path}/d`;
    }
    await expectSuccess(this.#client.setData({ path, data: Buffer.from(this.newValue(open)) }));
    return `sets ${path}`;
  }
}
