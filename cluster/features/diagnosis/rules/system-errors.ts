/**
 * The texts of operating system errors that an exception's class and frames do not distinguish. Java takes them from
 * the C library: here in English, Chinese, Japanese, Korean, German, French, Spanish, Portuguese, Italian and Russian.
 */

export const noSpace =
  /设备上没有空间|磁盘空间不足|已無多餘空間|空き領域がありません|남은 공간이 없음|kein Speicherplatz|Aucun espace disponible|No queda espacio|Não há espaço|Spazio esaurito|не осталось свободного места/;

export const noPermission =
  /Permission denied|权限不够|拒绝访问|不符權限|許可がありません|허가 거부|Keine Berechtigung|Permission non accordée|Permiso denegado|Permissão negada|Permesso negato|Отказано в доступе/;

export const addressNotAvailable =
  /Can(?:no|')t assign requested|Address not available|无法指定被请求|無法指定所需|割り当てられません|배정할 수 없습니다|nicht zugewiesen|Ne peut attribuer|No se puede asignar|Não foi possível acessar|Impossibile assegnare|Невозможно назначить/;

export const connectionRefused =
  /Connection refused|拒绝连接|連線被拒絕|接続を拒否|연결이 거부|Verbindungsaufbau abgelehnt|Connexion refusée|Conexión rehusada|Conexão recusada|Connessione rifiutata|В соединении отказано/;

/** The reasons other than a full disk for which a write to an open file fails. Only EIO is translated. */
export const otherWriteError =
  /nput\/output|I\/O error|输入\/输出|輸入\/輸出|入力\/出力|입력\/출력|Ausgabefehler|entrée\/sortie|entrada\/sa|ввода\/вывода|Read-only|Stale |File too large|Bad file|Stream Closed|Invalid argument|not permitted|not supported|not connected|Permission denied|Host is down|needs cleaning|No such |another process/;
