import { patternTile } from './patternTile.ts'

/** The arrowheads and fill patterns of all figures. The page renders them once, and figures refer to them by id. */
export function FigureDefs() {
  return (
    <svg width="0" height="0" aria-hidden="true" style={{ position: 'absolute' }}>
      <defs>
        <Head id="head-successor" color="var(--ink)" />
        <Head id="head-pale" color="var(--line-2)" size={8} />
        <Head id="head-message" color="var(--msg)" />
        <Head id="head-route" color="var(--ink-3)" size={9} />
        <Head id="head-finger" color="var(--ink-2)" size={10} />
        <Head id="head-waiting" color="var(--ink-3)" />
        <Head id="head-predecessor" color="var(--ink-2)" isOpen />
        <Head id="head-old" color="var(--ink-3)" isOpen />
        <Head id="head-wrong" color="var(--fail)" />
        <Head id="head-changed" color="var(--chg-line)" size={14} />
        <Head id="head-new" color="var(--chg-line)" isOpen />
        {[1, 2, 3, 4, 5].map((colour) => (
          <Patterns key={colour} colour={`cat-${colour}`} />
        ))}
        <pattern id="pattern-cat-2" href="#stripes-cat-2" />
        <pattern id="pattern-cat-3" href="#dots-cat-3" />
        <pattern id="pattern-cat-4" {...patternTile(6)}>
          <rect width="6" height="6" fill="var(--cat-4-tint)" />
          <path d="M0 3H6M3 0V6" stroke="var(--cat-4)" strokeWidth="1.6" />
        </pattern>
        <pattern id="pattern-cat-5" {...patternTile(6)}>
          <rect width="6" height="6" fill="var(--cat-5-tint)" />
          <rect width="6" height="3" fill="var(--cat-5)" />
        </pattern>
        <pattern id="hatch-moving" {...patternTile(5)} patternTransform="rotate(45)">
          <rect width="5" height="5" fill="var(--chg-tint)" />
          <rect width="2.2" height="5" fill="var(--chg)" />
        </pattern>
        <pattern id="hatch-fail" {...patternTile(6)} patternTransform="rotate(45)">
          <rect width="6" height="6" fill="var(--fail-tint)" />
          <rect width="2" height="6" fill="var(--fail)" opacity=".55" />
        </pattern>
      </defs>
    </svg>
  )
}

/** The striped and the dotted fill pattern of one color. */
function Patterns({ colour }: { colour: string }) {
  const ground = <rect width="6" height="6" fill={`var(--${colour}-tint)`} />
  return (
    <>
      <pattern id={`stripes-${colour}`} {...patternTile(6)} patternTransform="rotate(45)">
        {ground}
        <rect width="3" height="6" fill={`var(--${colour})`} />
      </pattern>
      <pattern id={`dots-${colour}`} {...patternTile(6)}>
        {ground}
        <circle cx="3" cy="3" r="1.9" fill={`var(--${colour})`} />
      </pattern>
    </>
  )
}

const SOLID_HEAD = 'M1 1 9 5 1 9z'
/** A filled outline, not a stroke: WebKit gives a marker's stroke the dashes of its line. */
const OPEN_HEAD = 'M1.4 .2 11 5 1.4 9.8 .6 8.2 7 5 .6 1.8z'

function Head({
  id,
  color,
  isOpen = false,
  size = isOpen ? 11 : 12,
}: {
  id: string
  color: string
  isOpen?: boolean
  size?: number
}) {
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
