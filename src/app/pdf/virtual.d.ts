// scripts/pdfDataPlugin.ts generates this module.

declare module 'virtual:pdf-data' {
  /** A zip file in Base64. */
  const zip: string
  export default zip
}

/** The code that pdf.js runs in its worker. It has no type declarations. */
declare module 'pdfjs-dist/legacy/build/pdf.worker.mjs' {}
