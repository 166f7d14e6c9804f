/** An exported key step: one slide, or one page of the handout. */
export interface ExportedKeyStep {
  readonly claim: string
  readonly question: string | undefined
  readonly notes: string | undefined
  readonly picture: { readonly png: Uint8Array; readonly width: number; readonly height: number }
}

/** Returns the largest size that fits in the box and keeps the aspect ratio. */
export function scaleToFit(
  { width, height }: { readonly width: number; readonly height: number },
  box: { readonly width: number; readonly height: number },
): { width: number; height: number } {
  const scale = Math.min(box.width / width, box.height / height)
  return { width: width * scale, height: height * scale }
}
