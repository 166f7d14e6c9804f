import type { Plugin } from 'vite'

/**
 * A Vite plugin that keeps only the WOFF2 version of KaTeX's fonts. Every supported browser reads that format, and the
 * service worker would download the other two as well.
 */
export function katexFontsPlugin(): Plugin {
  return {
    name: 'katex-fonts',
    enforce: 'pre',
    transform: (css, id) =>
      id.endsWith('/katex.css') ? css.replace(/,\s*url\([^)]+\.(?:woff|ttf)\) format\("\w+"\)/g, '') : undefined,
  }
}
