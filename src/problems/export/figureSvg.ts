import {
  DEFAULT_FIGURE_STROKE_WIDTH,
  DEFAULT_FIGURE_TEXT_SIZE,
  type FigureColorName,
  type FigureShape,
  type ProblemFigure,
} from '../figure.ts'
import { formatXmlElement, formatXmlTextElement } from './markup.ts'

/** The colors of the app's light theme. An exported picture cannot use the app's style sheet. */
const COLORS: Readonly<Record<FigureColorName, string>> = {
  ink: '#12161d',
  muted: '#5c6573',
  track: '#e4e9ef',
  paper: '#ffffff',
  key: '#7d2a74',
  changed: '#bf7d00',
  new: '#00846c',
  wrong: '#cc2b1d',
}

/** Writes a figure as an SVG element, which works both inside HTML and as a file of its own. */
export function formatFigureSvg({ width, height, description, shapes }: ProblemFigure): string {
  return formatXmlElement(
    'svg',
    {
      xmlns: 'http://www.w3.org/2000/svg',
      width,
      height,
      viewBox: `0 0 ${width} ${height}`,
      role: 'img',
      'font-family': 'Inter, Helvetica, Arial, sans-serif',
      'stroke-linejoin': 'round',
    },
    formatXmlTextElement('title', description),
    // The background keeps the picture readable on a platform with a dark theme.
    formatXmlElement('rect', { width, height, fill: COLORS.paper }),
    ...shapes.map(formatShape),
  )
}

function formatShape(shape: FigureShape): string {
  if (shape.kind === 'text') {
    return formatXmlTextElement('text', shape.text, {
      x: round(shape.x),
      y: round(shape.y),
      'font-size': shape.size ?? DEFAULT_FIGURE_TEXT_SIZE,
      'font-weight': shape.isBold ? 700 : undefined,
      'text-anchor': shape.anchor ?? 'middle',
      'dominant-baseline': 'central',
      fill: COLORS[shape.tone ?? 'ink'],
    })
  }
  const paint = {
    fill: shape.fill ? COLORS[shape.fill] : 'none',
    stroke: shape.stroke && COLORS[shape.stroke],
    'stroke-width': shape.stroke && (shape.strokeWidth ?? DEFAULT_FIGURE_STROKE_WIDTH),
    'stroke-dasharray': shape.isDashed ? '5 4' : undefined,
  }
  if (shape.kind === 'path') {
    const d = shape.d.replace(/\d*\.\d{3,}(?:e-\d+)?/g, (number) => String(round(Number(number))))
    return formatXmlElement('path', { d, ...paint })
  }
  const [x, y] = [round(shape.x), round(shape.y)]
  if (shape.kind === 'circle') return formatXmlElement('circle', { cx: x, cy: y, r: round(shape.radius), ...paint })
  return formatXmlElement('rect', { x, y, width: round(shape.width), height: round(shape.height), rx: 4, ...paint })
}

/**
 * Rounds a coordinate, so that the file is the same in every browser. Browsers differ in the last digits of `Math.sin`.
 */
const round = (value: number): number => Math.round(100 * value) / 100
