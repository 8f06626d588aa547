/** Judges a repair by what the clients of the model see. It imports nothing from the planner. */
import {
  type History,
  type ModelEnsemble,
  onlyIn,
  type Transaction,
  transactionsOf,
} from './model-ensemble.ts';

/** The only write of another ensemble. */
export const foreignWrite: Transaction = { zxid: 2 ** 32 + 1, path: '/other', value: -1, parent: null };

export class ModelClients {
  readonly #ensemble: ModelEnsemble;
  /** No disk has lost anything, so ZooKeeper's own guarantees hold. */
  readonly #isOrdinary: boolean;
  /** The values of the proposals that a client has since seen to be without effect. */
  readonly #absent = new Set<number>();
  #tree: History = null;
  #wasServed = false;

  constructor(ensemble: ModelEnsemble, isOrdinary: boolean) {
    [this.#ensemble, this.#isOrdinary] = [ensemble, isOrdinary];
  }

  /** Reads every znode, if a quorum is serving. */
  read(): void {
    const { leader, tree, uncommitted } = this.#ensemble;
    this.#wasServed = leader !== null;
    if (leader === null) return;
    this.#tree = tree;
    for (const { value } of uncommitted) this.#absent.add(value);
  }

  /** The harm of the step since the last `read`, or null. `hasConsent`: a person has confirmed its plan. */
  findHarm(hasConsent: boolean): string | null {
    const { leader, tree } = this.#ensemble;
    const values = transactionsOf(tree).map(({ value }) => value);
    if (values.includes(foreignWrite.value)) return 'the tree has a znode of another ensemble';
    if (this.#isOrdinary && values.some((value) => this.#absent.has(value)))
      return 'a proposal has changed what a client had read';
    if (hasConsent && !this.#isOrdinary) return null;
    if (leader === null)
      return this.#wasServed ? 'a serving quorum was stopped without need or consent' : null;
    const hasChanged = this.#wasServed
      ? tree !== this.#tree
      : this.#isOrdinary && onlyIn(this.#tree, tree).length > 0;
    return hasChanged ? 'the tree differs from what a client had read' : null;
  }
}
