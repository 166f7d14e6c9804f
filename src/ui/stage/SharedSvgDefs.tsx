import { patternTileAttributes } from '../dom/patternTile.ts'

/** The arrowheads and fill patterns of all figures. The page renders them once, and figures refer to them by id. */
export function SharedSvgDefs() {
  return (
    <svg width="0" height="0" aria-hidden="true" style={{ position: 'absolute' }}>
      <defs>
        <ArrowHead id="head-successor" color="var(--ink)" />
        <ArrowHead id="head-pale" color="var(--line-2)" size={8} />
        <ArrowHead id="head-message" color="var(--msg)" />
        <ArrowHead id="head-route" color="var(--ink-3)" size={9} />
        <ArrowHead id="head-finger" color="var(--ink-2)" size={10} />
        <ArrowHead id="head-waiting" color="var(--ink-3)" />
        <ArrowHead id="head-predecessor" color="var(--ink-2)" isOpen />
        <ArrowHead id="head-old" color="var(--ink-3)" isOpen />
        <ArrowHead id="head-wrong" color="var(--fail)" />
        <ArrowHead id="head-recomputed" color="var(--join)" size={10} />
        <ArrowHead id="head-changed" color="var(--chg-line)" size={14} />
        <ArrowHead id="head-new" color="var(--chg-line)" isOpen />
        {[1, 2, 3, 4, 5].map((color) => (
          <ColorPatterns key={color} colour={`cat-${color}`} />
        ))}
        <pattern id="pattern-cat-2" href="#stripes-cat-2" />
        <pattern id="pattern-cat-3" href="#dots-cat-3" />
        <pattern id="pattern-cat-4" {...patternTileAttributes(6)}>
          <rect width="6" height="6" fill="var(--cat-4-tint)" />
          <path d="M0 3H6M3 0V6" stroke="var(--cat-4)" strokeWidth="1.6" />
        </pattern>
        <pattern id="pattern-cat-5" {...patternTileAttributes(6)}>
          <rect width="6" height="6" fill="var(--cat-5-tint)" />
          <rect width="6" height="3" fill="var(--cat-5)" />
        </pattern>
        <pattern id="hatch-moving" {...patternTileAttributes(5)} patternTransform="rotate(45)">
          <rect width="5" height="5" fill="var(--chg-tint)" />
          <rect width="2.2" height="5" fill="var(--chg)" />
        </pattern>
        <pattern id="hatch-fail" {...patternTileAttributes(6)} patternTransform="rotate(45)">
          <rect width="6" height="6" fill="var(--fail-tint)" />
          <rect width="2" height="6" fill="var(--fail)" opacity=".55" />
        </pattern>
      </defs>
    </svg>
  )
}

/** The striped and the dotted fill pattern of one color. */
function ColorPatterns({ colour }: { colour: string }) {
  const background = <rect width="6" height="6" fill={`var(--${colour}-tint)`} />
  return (
    <>
      <pattern id={`stripes-${colour}`} {...patternTileAttributes(6)} patternTransform="rotate(45)">
        {background}
        <rect width="3" height="6" fill={`var(--${colour})`} />
      </pattern>
      <pattern id={`dots-${colour}`} {...patternTileAttributes(6)}>
        {background}
        <circle cx="3" cy="3" r="1.9" fill={`var(--${colour})`} />
      </pattern>
    </>
  )
}

const SOLID_HEAD = 'M1 1 9 5 1 9z'
/**
 * The open arrowhead is a filled shape, not a stroked line. In WebKit, a stroked arrowhead would inherit the dashes of
 * its line.
 */
const OPEN_HEAD = 'M1.4 .2 11 5 1.4 9.8 .6 8.2 7 5 .6 1.8z'

interface ArrowHeadProps {
  id: string
  color: string
  isOpen?: boolean
  size?: number
}

function ArrowHead({ id, color, isOpen = false, size = isOpen ? 11 : 12 }: ArrowHeadProps) {
  return (
    <marker
      id={id}
      viewBox="0 0 10 10"
      refX="8.2"
      refY="5"
      markerWidth={size}
      markerHeight={size}
      markerUnits="userSpaceOnUse"
      orient="auto-start-reverse"
    >
      <path d={isOpen ? OPEN_HEAD : SOLID_HEAD} fill={color} stroke="none" />
    </marker>
  )
}
