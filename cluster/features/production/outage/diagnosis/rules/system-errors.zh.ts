/** The operating system errors of `system-errors.ts` that are written with Chinese characters, in Chinese and Japanese. */
export const hanErrors = {
  noSpace: /设备上没有空间|磁盘空间不足|已無多餘空間|空き領域がありません/,
  noPermission: /权限不够|拒绝访问|不符權限|許可がありません/,
  addressNotAvailable: /无法指定被请求|無法指定所需|割り当てられません/,
  connectionRefused: /拒绝连接|連線被拒絕|接続を拒否/,
  otherWriteError: /输入\/输出|輸入\/輸出|入力\/出力/,
};
