/** Znode path helpers. Validation follows `org.apache.zookeeper.common.PathUtils`. */

export const rootPath = '/';
export const systemPath = '/zookeeper';
export const quotaPath = '/zookeeper/quota';
export const configPath = '/zookeeper/config';

const slash = 0x2f;
const dot = 0x2e;

/** A valid path is absolute and has no trailing slash and no empty, relative or unprintable segments. */
export function isValidPath(path: string): boolean {
  if (path.charCodeAt(0) !== slash) return false;
  const length = path.length;
  if (length === 1) return true;
  if (path.charCodeAt(length - 1) === slash) return false;
  for (let i = 1; i < length; i += 1) {
    const unit = path.charCodeAt(i);
    if (unit === slash) {
      if (path.charCodeAt(i - 1) === slash) return false;
    } else if (unit === dot) {
      if (endsRelativeName(path, i)) return false;
    } else if (isForbiddenUnit(unit)) {
      return false;
    }
  }
  return true;
}

/** The parent of the root is the root. */
export function parentPath(path: string): string {
  const offset = path.lastIndexOf('/');
  return offset <= 0 ? rootPath : path.slice(0, offset);
}

/** For a subtree that a user has typed like a directory. */
export function withoutTrailingSlash(path: string): string {
  return path.length > 1 && path.endsWith('/') ? path.slice(0, -1) : path;
}

export function nameOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

export function childPathOf(parent: string, name: string): string {
  return parent === rootPath ? `/${name}` : `${parent}/${name}`;
}

/** Built-in znodes that cannot be deleted (`DataTree.isSpecialPath`). */
export function isSpecialPath(path: string): boolean {
  return path === rootPath || path === systemPath || path === quotaPath || path === configPath;
}

/** Whether the dot at this offset ends a `.` or `..` segment. */
function endsRelativeName(path: string, offset: number): boolean {
  if (offset + 1 < path.length && path.charCodeAt(offset + 1) !== slash) return false;
  const previous = path.charCodeAt(offset - 1);
  return previous === slash || (previous === dot && path.charCodeAt(offset - 2) === slash);
}

/** Control characters, surrogates, the private use area and the Specials block. */
function isForbiddenUnit(unit: number): boolean {
  if (unit >= 0x20 && unit < 0x7f) return false;
  return unit <= 0x1f || unit <= 0x9f || (unit >= 0xd800 && unit <= 0xf8ff) || unit >= 0xfff0;
}

/** Whether `path` is `root` or one of its descendants. */
export function isWithin(path: string, root: string): boolean {
  return root === rootPath || path === root || path.startsWith(`${root}/`);
}

/** From the root down to the parent. The root and a relative path have none. */
export function ancestorsOf(path: string): readonly string[] {
  if (!path.startsWith(rootPath)) return [];
  const ancestors: string[] = [];
  for (let child = path; child !== rootPath; child = parentPath(child)) ancestors.push(parentPath(child));
  return ancestors.reverse();
}

/** `path` as seen from `root`, which becomes `/`. */
export function relativePath(path: string, root: string): string {
  return root === rootPath ? path : path.slice(root.length) || rootPath;
}

/** The inverse of `relativePath`. */
export function absolutePath(path: string, root: string): string {
  if (path === rootPath) return root;
  return root === rootPath ? path : root + path;
}

/** Removes the number that a server has appended to a name that ends in a hyphen. */
export function stripSequenceNumber(path: string): string {
  return path.replace(/(?<=-)\d{10}$/, '');
}
