/** Types for the parts of gifenc that the app uses. The package has no types of its own. */
declare module 'gifenc' {
  type GifPalette = readonly (readonly number[])[]
  export function quantize(rgba: Uint8ClampedArray, colours: number): GifPalette
  export function applyPalette(rgba: Uint8ClampedArray, palette: GifPalette): Uint8Array
  export function GIFEncoder(): {
    writeFrame(
      pixels: Uint8Array,
      width: number,
      height: number,
      options: { readonly palette: GifPalette; readonly delay: number },
    ): void
    finish(): void
    bytes(): Uint8Array<ArrayBuffer>
  }
}
