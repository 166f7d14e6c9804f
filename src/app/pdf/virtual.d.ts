// scripts/pdfDataPlugin.ts generates this module.

declare module 'virtual:pdf-data' {
  /** A zip file in Base64. */
  const zip: string
  export default zip
}
