import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import { textWidth } from '../timeline/measureText.ts'
import { svgFile } from '../xml.ts'
import { Drawing } from './Drawing.tsx'
import { layOut } from './layout.ts'
import { FONT, LIGHT } from './palette.ts'
import { describe, type Picture, sourceLines } from './picture.ts'

const WIDTH = 840
const HEIGHT = 420
const FONT_SIZE = 14
const PAD = 24
const TITLE = 44
const SOURCE_LINE = 20

/** Returns a chart as a standalone SVG file, in the light theme, with inline styles and its sources below it. */
export function standaloneSvg(picture: Picture): string {
  const sources = sourceLines(picture)
  const height = TITLE + HEIGHT + PAD + sources.length * SOURCE_LINE
  const layout = layOut(picture, {
    width: WIDTH - 2 * PAD,
    height: HEIGHT,
    fontSize: FONT_SIZE,
    small: false,
    measure: (text) => textWidth(text, `600 ${FONT_SIZE}px Inter`, false),
  })
  // Render into a detached element and serialize it, so that the export uses the same component as the page.
  const holder = document.createElement('div')
  const root = createRoot(holder)
  flushSync(() =>
    root.render(
      <svg
        xmlns="http://www.w3.org/2000/svg"
        width={WIDTH}
        height={height}
        viewBox={`0 0 ${WIDTH} ${height}`}
        role="img"
      >
        <title>{picture.title}</title>
        <desc>{describe(picture)}</desc>
        <rect width={WIDTH} height={height} fill={LIGHT.paper} />
        <text x={PAD} y={30} fontFamily={FONT} fontSize={17} fontWeight={600} fill={LIGHT.ink}>
          {picture.title}
        </text>
        <g transform={`translate(${PAD} ${TITLE})`}>
          <Drawing chart={picture} layout={layout} fontSize={FONT_SIZE} palette={LIGHT} />
        </g>
        {sources.map((text, i) => (
          <text
            key={text}
            x={PAD}
            y={TITLE + HEIGHT + 12 + i * SOURCE_LINE}
            fontFamily={FONT}
            fontSize={13}
            fill={LIGHT.quiet}
          >
            {text}
          </text>
        ))}
      </svg>,
    ),
  )
  const svg = holder.querySelector('svg')
  const text = svg === null ? '' : svgFile(svg)
  root.unmount()
  return text
}
