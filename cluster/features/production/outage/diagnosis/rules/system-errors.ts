/**
 * The texts of operating system errors that an exception's class and frames do not distinguish. Java takes them from
 * the C library: here in English, Chinese, Japanese, Korean, German, French, Spanish, Portuguese, Italian and Russian.
 */
import { hanErrors } from './system-errors.zh.ts';

const either = (a: RegExp, b: RegExp): RegExp => new RegExp(`${a.source}|${b.source}`);

export const noSpace = either(
  hanErrors.noSpace,
  /남은 공간이 없음|kein Speicherplatz|Aucun espace disponible|No queda espacio|Não há espaço|Spazio esaurito|не осталось свободного места/,
);

export const noPermission = either(
  hanErrors.noPermission,
  /Permission denied|허가 거부|Keine Berechtigung|Permission non accordée|Permiso denegado|Permissão negada|Permesso negato|Отказано в доступе/,
);

export const addressNotAvailable = either(
  hanErrors.addressNotAvailable,
  /Can(?:no|')t assign requested|Address not available|배정할 수 없습니다|nicht zugewiesen|Ne peut attribuer|No se puede asignar|Não foi possível acessar|Impossibile assegnare|Невозможно назначить/,
);

export const connectionRefused = either(
  hanErrors.connectionRefused,
  /Connection refused|연결이 거부|Verbindungsaufbau abgelehnt|Connexion refusée|Conexión rehusada|Conexão recusada|Connessione rifiutata|В соединении отказано/,
);

/** The reasons other than a full disk for which a write to an open file fails. Only EIO is translated. */
export const otherWriteError = either(
  hanErrors.otherWriteError,
  /nput\/output|I\/O error|입력\/출력|Ausgabefehler|entrée\/sortie|entrada\/sa|ввода\/вывода|Read-only|Stale |File too large|Bad file|Stream Closed|Invalid argument|not permitted|not supported|not connected|Permission denied|Host is down|needs cleaning|No such |another process/,
);
