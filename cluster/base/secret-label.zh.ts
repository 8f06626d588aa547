/** The Chinese words for a password, followed by an equals sign or by a colon of either width. */

export const chineseSecretLabel = '(?:密码|口令) ?(?:[=:]|：) ?';
