import {
  DEFAULT_FIGURE_STROKE_WIDTH,
  DEFAULT_FIGURE_TEXT_SIZE,
  type FigureColorName,
  type FigureShape,
  type ProblemFigure,
} from '../../problems/figure.ts'

const LINE_COLORS: Readonly<Record<FigureColorName, string>> = {
  ink: 'var(--ink)',
  muted: 'var(--ink-3)',
  track: 'var(--band-a)',
  paper: 'var(--paper)',
  key: 'var(--key)',
  changed: 'var(--chg-line)',
  new: 'var(--join)',
  wrong: 'var(--fail)',
}

/** The colors for text. Some differ from the colors for lines, because text needs more contrast. */
const TEXT_COLORS: Readonly<Record<FigureColorName, string>> = {
  ...LINE_COLORS,
  key: 'var(--key-ink)',
  changed: 'var(--chg-ink)',
  new: 'var(--join-ink)',
  wrong: 'var(--fail-ink)',
}

/** Draws a problem's figure in the colors of the current theme. */
export function ProblemFigureView({ figure }: { figure: ProblemFigure }) {
  return (
    <svg
      viewBox={`0 0 ${figure.width} ${figure.height}`}
      role="img"
      aria-label={figure.description}
      strokeLinejoin="round"
    >
      {figure.shapes.map((shape, index) => (
        <Shape key={index} shape={shape} />
      ))}
    </svg>
  )
}

function Shape({ shape }: { shape: FigureShape }) {
  if (shape.kind === 'text') {
    const { x, y, text, size = DEFAULT_FIGURE_TEXT_SIZE, tone = 'ink', anchor = 'middle', isBold } = shape
    return (
      <text
        x={x}
        y={y}
        fontSize={size}
        fontWeight={isBold ? 650 : 400}
        textAnchor={anchor}
        dominantBaseline="central"
        fill={TEXT_COLORS[tone]}
      >
        {text}
      </text>
    )
  }
  const paint = {
    fill: shape.fill ? LINE_COLORS[shape.fill] : 'none',
    stroke: shape.stroke && LINE_COLORS[shape.stroke],
    strokeWidth: shape.strokeWidth ?? DEFAULT_FIGURE_STROKE_WIDTH,
    strokeDasharray: shape.isDashed ? '5 4' : undefined,
  }
  if (shape.kind === 'circle') return <circle cx={shape.x} cy={shape.y} r={shape.radius} {...paint} />
  if (shape.kind === 'path') return <path d={shape.d} {...paint} />
  return <rect x={shape.x} y={shape.y} width={shape.width} height={shape.height} rx={4} {...paint} />
}
