/** Entry point for four-letter words and AdminServer HTTP requests. */
import type { Seat } from '../../base/membership.ts';
import type { AdminHandler } from '../../ports/admin.ts';
import type { AskedWord } from '../../zk/admin/words.ts';
import type { MemberFacts } from '../facts.ts';
import type { Operation } from '../operations.ts';
import type { Post } from '../peers/post.ts';
import { answerPage } from './admin-pages.ts';
import { Monitoring, type MonitoringOptions } from './monitoring.ts';
import { Transfers, type TransfersOptions } from './transfers.ts';
import { answerWord } from './words.ts';

export interface AdminServiceOptions extends MonitoringOptions, TransfersOptions {
  readonly member: MemberFacts;
  readonly self: Seat;
  readonly post: Post;
  /** Returns false if the operation is rejected. */
  readonly begin: (operation: Operation) => boolean;
}

export class AdminService {
  readonly #options: AdminServiceOptions;
  readonly #monitoring: Monitoring;
  readonly #transfers: Transfers;

  constructor(options: AdminServiceOptions) {
    this.#options = options;
    this.#monitoring = new Monitoring(options);
    this.#transfers = new Transfers(options);
  }

  answerWord(asked: AskedWord): Iterable<string> {
    const { config, member, begin } = this.#options;
    return answerWord(asked, {
      allowed: config.settings.clients.fourLetterWords,
      member,
      monitoring: this.#monitoring,
      begin,
      askForHandOver: (to) => this.#askForHandOver(to),
    });
  }

  readonly answerRequest: AdminHandler = (request) =>
    answerPage(request, {
      member: this.#options.member,
      monitoring: this.#monitoring,
      transfers: this.#transfers,
    });

  #askForHandOver(to: 'here' | 'anybody'): boolean {
    const { member, post, self } = this.#options;
    const { leader } = member.status;
    if (leader === null) return false;
    post.send(leader, { kind: 'handOver', to: to === 'here' ? self.id : null });
    return true;
  }
}
