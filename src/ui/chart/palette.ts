import type { CurveColor } from './chartModel.ts'

type ColorsByCurve = Readonly<Record<CurveColor, string>>

/** The colors of a chart, as SVG attribute values. */
export interface ChartPalette {
  readonly paper: string
  readonly grid: string
  readonly axis: string
  /** The color of the tick labels. */
  readonly quiet: string
  readonly ink: string
  /** The line color for each kind of curve. */
  readonly line: ColorsByCurve
  /** The bar color for each kind of curve. */
  readonly fill: ColorsByCurve
  /** The label color for each kind of curve. */
  readonly text: ColorsByCurve
}

/** Builds a palette from the named colors in `tokens.css`. `token` returns the value for a color's name. */
function createPalette(token: (name: string) => string): ChartPalette {
  const curveColors = (accent: string, suffix: string): ColorsByCurve => ({
    now: token(accent),
    plain: token('ink-3'),
    'cat-2': token(`cat-2${suffix}`),
    'cat-3': token(`cat-3${suffix}`),
    'cat-4': token(`cat-4${suffix}`),
    'cat-5': token(`cat-5${suffix}`),
    // Reference curves must be dark enough to be visible on top of the measured lines.
    reference: token('ink'),
  })
  return {
    paper: token('paper'),
    grid: token('line'),
    axis: token('line-2'),
    quiet: token('ink-3'),
    ink: token('ink'),
    // Thin lines use the dark `-ink` variant of a category color, because the base color is too pale.
    line: curveColors('msg', '-ink'),
    fill: curveColors('msg', ''),
    text: curveColors('msg-ink', '-ink'),
  }
}

/** The palette that follows the page's current theme through CSS variables. */
export const CURRENT_THEME_CHART_PALETTE: ChartPalette = createPalette((name) => `var(--${name})`)

/** The light theme's colors, for exported charts. A test checks that they match `tokens.css`. */
export const LIGHT_THEME_COLORS: Readonly<Record<string, string>> = {
  paper: '#fff',
  line: '#dfe3e9',
  'line-2': '#b9c1cc',
  ink: '#12161d',
  'ink-3': '#5c6573',
  msg: '#2158e0',
  'msg-ink': '#1545b8',
  'cat-2': '#a8703a',
  'cat-2-ink': '#754619',
  'cat-3': '#5cc3ce',
  'cat-3-ink': '#125f68',
  'cat-4': '#c3ad61',
  'cat-4-ink': '#665411',
  'cat-5': '#655993',
  'cat-5-ink': '#4d4279',
}

export const LIGHT_CHART_PALETTE: ChartPalette = createPalette((name) => LIGHT_THEME_COLORS[name] as string)

/** The UI font, with fallbacks for exported charts that are viewed without it. */
export const CHART_FONT_FAMILY = 'Inter, system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", sans-serif'
