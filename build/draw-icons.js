// Renders build/icon.svg to the package icons, which are committed. Requires Chromium at CHROMIUM_PATH or
// /usr/bin/chromium.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { repositoryRoot } from './make.js';

const buildFolder = join(repositoryRoot, 'build');

/** @typedef {{ readonly size: number, readonly png: Buffer }} IconImage */

/** @param {readonly number[]} sizes @returns {Promise<IconImage[]>} */
async function draw(sizes) {
  const { chromium } = await import('playwright-core');
  const svg = readFileSync(join(buildFolder, 'icon.svg'), 'utf8');
  const browser = await chromium.launch({
    executablePath: process.env['CHROMIUM_PATH'] ?? '/usr/bin/chromium',
    args: process.getuid?.() === 0 ? ['--no-sandbox'] : [],
  });
  try {
    const page = await browser.newPage();
    /** @type {IconImage[]} */
    const images = [];
    for (const size of sizes) {
      await page.setViewportSize({ width: size, height: size });
      await page.setContent(`<style>*{margin:0}svg{display:block;width:100vw;height:100vh}</style>${svg}`);
      images.push({ size, png: await page.screenshot({ omitBackground: true }) });
    }
    return images;
  } finally {
    await browser.close();
  }
}

/**
 * ICO layout: ICONDIR, one ICONDIRENTRY per image, then the PNGs.
 * @param {readonly IconImage[]} images
 */
export function encodeIco(images) {
  const header = Buffer.alloc(6 + 16 * images.length);
  header.writeUInt16LE(1, 2);
  header.writeUInt16LE(images.length, 4);
  let offset = header.length;
  for (const [index, { size, png }] of images.entries()) {
    const entry = 6 + 16 * index;
    // The size is one byte; 0 means 256.
    header.writeUInt8(size % 256, entry);
    header.writeUInt8(size % 256, entry + 1);
    header.writeUInt16LE(1, entry + 4);
    header.writeUInt16LE(32, entry + 6);
    header.writeUInt32LE(png.length, entry + 8);
    header.writeUInt32LE(offset, entry + 12);
    offset += png.length;
  }
  return Buffer.concat([header, ...images.map(({ png }) => png)]);
}

/** The ICNS types that hold a PNG, by size in pixels. */
const icnsTypes = [
  { size: 16, type: 'icp4' },
  { size: 32, type: 'icp5' },
  { size: 128, type: 'ic07' },
  { size: 256, type: 'ic08' },
  { size: 512, type: 'ic09' },
  { size: 1024, type: 'ic10' },
];

/**
 * ICNS layout: a header, then type, length and PNG per image.
 * @param {readonly IconImage[]} images
 */
export function encodeIcns(images) {
  const blocks = icnsTypes.flatMap(({ size, type }) =>
    images
      .filter((image) => image.size === size)
      .flatMap(({ png }) => [Buffer.from(type), bigEndian(png.length + 8), png]),
  );
  const length = 8 + blocks.reduce((sum, { length: bytes }) => sum + bytes, 0);
  return Buffer.concat([Buffer.from('icns'), bigEndian(length), ...blocks]);
}

/** @param {number} value */
function bigEndian(value) {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(value);
  return bytes;
}

async function main() {
  const images = await draw([16, 24, 32, 48, 64, 128, 256, 512, 1024]);
  const upTo = (/** @type {number} */ max) => images.filter(({ size }) => size <= max);
  mkdirSync(join(buildFolder, 'icons'), { recursive: true });
  for (const { size, png } of images.filter((image) => [128, 512, 1024].includes(image.size)))
    writeFileSync(join(buildFolder, 'icons', `${size}x${size}.png`), png);
  writeFileSync(join(buildFolder, 'icon.ico'), encodeIco(upTo(256)));
  writeFileSync(join(buildFolder, 'icon.icns'), encodeIcns(images));
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) await main();
