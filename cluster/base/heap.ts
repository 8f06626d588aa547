/** A binary min-heap ordered by `compare`. */
export class Heap<Item> {
  readonly #items: Item[] = [];
  readonly #compare: (a: Item, b: Item) => number;

  constructor(compare: (a: Item, b: Item) => number) {
    this.#compare = compare;
  }

  get size(): number {
    return this.#items.length;
  }

  peek(): Item | undefined {
    return this.#items[0];
  }

  push(item: Item): void {
    const items = this.#items;
    let index = items.length;
    items.push(item);
    while (index > 0) {
      const parent = (index - 1) >> 1;
      const parentItem = items[parent] as Item;
      if (this.#compare(parentItem, item) <= 0) break;
      items[index] = parentItem;
      index = parent;
    }
    items[index] = item;
  }

  pop(): Item | undefined {
    const items = this.#items;
    const top = items[0];
    const last = items.pop();
    if (last === undefined || items.length === 0) return top;
    let index = 0;
    for (;;) {
      const child = this.#smallerChild(index);
      if (child === null || this.#compare(items[child] as Item, last) >= 0) break;
      items[index] = items[child] as Item;
      index = child;
    }
    items[index] = last;
    return top;
  }

  #smallerChild(index: number): number | null {
    const left = 2 * index + 1;
    if (left >= this.#items.length) return null;
    const right = left + 1;
    if (right >= this.#items.length) return left;
    return this.#compare(this.#items[left] as Item, this.#items[right] as Item) <= 0 ? left : right;
  }
}
