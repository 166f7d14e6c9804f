/** A named color for a shape, such as `wrong` for a mistake. The page and the exports each choose the actual colors. */
export type FigureColorName = 'ink' | 'muted' | 'track' | 'paper' | 'key' | 'changed' | 'new' | 'wrong'

export const DEFAULT_FIGURE_TEXT_SIZE = 16
export const DEFAULT_FIGURE_STROKE_WIDTH = 1.75

interface Paint {
  readonly stroke?: FigureColorName
  readonly fill?: FigureColorName
  readonly strokeWidth?: number
  readonly isDashed?: boolean
}

export interface FigurePoint {
  readonly x: number
  readonly y: number
}

interface TextStyle {
  readonly size?: number
  readonly tone?: FigureColorName
  readonly anchor?: 'start' | 'middle' | 'end'
  readonly isBold?: boolean
}

export type FigureShape =
  | (Paint & FigurePoint & { readonly kind: 'circle'; readonly radius: number })
  | (Paint & FigurePoint & { readonly kind: 'box'; readonly width: number; readonly height: number })
  /** `d` is SVG path data. */
  | (Paint & { readonly kind: 'path'; readonly d: string })
  /** `y` is the vertical center of the text. */
  | (TextStyle & FigurePoint & { readonly kind: 'text'; readonly text: string })

/** A problem's picture as plain data, so that the page and the command line draw the same picture. */
export interface ProblemFigure {
  readonly width: number
  readonly height: number
  /** The text alternative for screen readers. */
  readonly description: string
  readonly shapes: readonly FigureShape[]
}

/** Returns a text shape. By default, the text is centered at (x, y). */
export function drawFigureText(x: number, y: number, text: string | number, style?: TextStyle): FigureShape {
  return { kind: 'text', x, y, text: String(text), size: DEFAULT_FIGURE_TEXT_SIZE, anchor: 'middle', ...style }
}

/** Returns a version of `drawFigureText` with another default style. */
export function createFigureTextDrawer(defaults: TextStyle): typeof drawFigureText {
  return (x, y, text, style) => drawFigureText(x, y, text, { ...defaults, ...style })
}
