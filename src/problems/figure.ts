/** The meaning of a shape, which the page and the exports each turn into a color. */
export type FigureTone = 'ink' | 'muted' | 'track' | 'paper' | 'key' | 'changed' | 'new' | 'wrong'

export const DEFAULT_FIGURE_TEXT_SIZE = 16
export const DEFAULT_FIGURE_STROKE_WIDTH = 1.75

interface Paint {
  readonly stroke?: FigureTone
  readonly fill?: FigureTone
  readonly strokeWidth?: number
  readonly isDashed?: boolean
}

export type FigureShape =
  | (Paint & { readonly kind: 'circle'; readonly x: number; readonly y: number; readonly radius: number })
  | (Paint & {
      readonly kind: 'box'
      readonly x: number
      readonly y: number
      readonly width: number
      readonly height: number
    })
  /** `d` is SVG path data. */
  | (Paint & { readonly kind: 'path'; readonly d: string })
  /** `y` is the vertical center of the text. */
  | {
      readonly kind: 'text'
      readonly x: number
      readonly y: number
      readonly text: string
      readonly size?: number
      readonly tone?: FigureTone
      readonly anchor?: 'start' | 'middle' | 'end'
      readonly isBold?: boolean
    }

/** A problem's picture as plain data, so that the page and the command line draw the same picture. */
export interface ProblemFigure {
  readonly width: number
  readonly height: number
  /** The text alternative for screen readers. */
  readonly description: string
  readonly shapes: readonly FigureShape[]
}

/** Returns a function that draws left-aligned labels in the given font size. */
export const createLeftAlignedLabeler =
  (size: number) =>
  (x: number, y: number, text: string, tone: FigureTone = 'ink', isBold = false): FigureShape => ({
    kind: 'text',
    x,
    y,
    text,
    size,
    tone,
    anchor: 'start',
    isBold,
  })
