/** A named color for a shape, such as `wrong` for a mistake. The page and the exports each choose the actual colors. */
export type FigureColorName =
  'ink' | 'muted' | 'track' | 'paper' | 'key' | 'changed' | 'new' | 'wrong' | `category${1 | 2 | 3 | 4 | 5}`

/** Returns the color of item number `index`. The sixth item has the first color again. */
export const figureColorOfItem = (index: number) => `category${(index % 5) + 1}` as FigureColorName

const DEFAULT_FIGURE_TEXT_SIZE = 16
const DEFAULT_FIGURE_STROKE_WIDTH = 1.75

interface Paint {
  readonly stroke?: FigureColorName
  readonly fill?: FigureColorName
  /** Makes the fill pale, so that text on it is readable. */
  readonly isTinted?: boolean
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
  /** The page draws these datanodes as the HDFS lab does, in place of the shapes. */
  readonly hdfs?: HdfsRepairPicture
}

export interface HdfsRepairPicture {
  readonly datanodes: readonly { readonly name: string; readonly rack: string }[]
  readonly blocks: readonly { readonly id: string; readonly replicas: readonly string[] }[]
  readonly failed: readonly string[]
  /** Absent until the student has submitted an answer. */
  readonly copy?: { readonly block: string; readonly from: string; readonly to: string }
}

/** Returns a text shape. By default, the text is centered at (x, y). */
export function drawFigureText(x: number, y: number, text: string | number, style?: TextStyle): FigureShape {
  return { kind: 'text', x, y, text: String(text), size: DEFAULT_FIGURE_TEXT_SIZE, anchor: 'middle', ...style }
}

/** Returns a version of `drawFigureText` with another default style. */
export function createFigureTextDrawer(defaults: TextStyle): typeof drawFigureText {
  return (x, y, text, style) => drawFigureText(x, y, text, { ...defaults, ...style })
}

/** Rounds a coordinate, so that a file is the same in every browser. Browsers differ in the last digits of `Math.sin`. */
const round = (value: number): number => Math.round(100 * value) / 100

/** Returns the SVG element of a shape, with React's names for the attributes. The page and the exports share it. */
export function toSvgElementOfShape(shape: FigureShape, colors: Readonly<Record<FigureColorName, string>>) {
  if (shape.kind === 'text') {
    const attributes = {
      x: round(shape.x),
      y: round(shape.y),
      fontSize: shape.size ?? DEFAULT_FIGURE_TEXT_SIZE,
      fontWeight: shape.isBold ? 650 : undefined,
      textAnchor: shape.anchor ?? 'middle',
      dominantBaseline: 'central',
      fill: colors[shape.tone ?? 'ink'],
    }
    return { tag: 'text', attributes, text: shape.text }
  }
  const paint = {
    fill: shape.fill ? colors[shape.fill] : 'none',
    fillOpacity: shape.isTinted ? 0.3 : undefined,
    stroke: shape.stroke && colors[shape.stroke],
    strokeWidth: shape.stroke && (shape.strokeWidth ?? DEFAULT_FIGURE_STROKE_WIDTH),
    strokeDasharray: shape.isDashed ? '5 4' : undefined,
  }
  if (shape.kind === 'path') {
    const d = shape.d.replace(/\d*\.\d{3,}(?:e-\d+)?/g, (number) => String(round(Number(number))))
    return { tag: 'path', attributes: { d, ...paint } }
  }
  const [x, y] = [round(shape.x), round(shape.y)]
  return shape.kind === 'circle'
    ? { tag: 'circle', attributes: { cx: x, cy: y, r: round(shape.radius), ...paint } }
    : { tag: 'rect', attributes: { x, y, width: round(shape.width), height: round(shape.height), rx: 4, ...paint } }
}
