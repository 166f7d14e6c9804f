import type { Resources } from '../../../protocols/mesos/resources.ts'
import { layOutCard } from '../../../scene/graphics/cardLayout.ts'
import { firstTextThatFits } from '../../../scene/graphics/firstTextThatFits.ts'
import { clamp, type PixelRect } from '../../../scene/graphics/geometry.ts'
import { chooseDensityForBody } from './cardDensity.ts'
import type { MasterRow } from './masterRows.ts'
import { fitResourceCells, heightOfResourceCells, MIN_RESOURCE_CELL_WIDTH } from './resourceCells.ts'

/** The space above a row's title, into which the title of the master reaches. */
const TAB_OVERHANG = 8
/** The content of a higher row is centered. */
const FULL_ROW_HEIGHT = 136
const MIN_CLEAR_CELL_WIDTH = 11
const UNIT_LABEL = { width: 38, height: 15 } as const
const CELL_PITCH = { min: 9, max: 24 } as const
const CELLS_MARGIN = 3
const NOTE_HEIGHT = 17
/** The size of a row with “16 CPUs, 16 GB free” beside its name, labeled cells and space for its note. */
const PREFERRED_BODY = { width: 180, height: 2 * (UNIT_LABEL.height + CELLS_MARGIN + NOTE_HEIGHT) } as const

/** Returns the versions of a row's cells, fullest first. `indent` is the width of the units in front of the cells. */
function listCellVersions(amounts: readonly Resources[], width: number, maxPitch: number) {
  const bare = fitResourceCells(amounts, width + 3, CELL_PITCH.min, maxPitch)
  const labeled = fitResourceCells(
    amounts,
    width + 3 - UNIT_LABEL.width,
    UNIT_LABEL.height,
    Math.max(maxPitch, UNIT_LABEL.height),
  )
  // The units are left out if they would squeeze the cells into slivers.
  const hasSlivers = labeled.rows.some(
    ({ unit }, i) => unit < MIN_CLEAR_CELL_WIDTH && (bare.rows[i]?.unit ?? 0) >= MIN_RESOURCE_CELL_WIDTH,
  )
  return [
    ...(hasSlivers ? [] : [{ scale: labeled, indent: UNIT_LABEL.width }]),
    { scale: bare, indent: 0 },
    { scale: fitResourceCells(amounts, width + 3, CELL_PITCH.min, CELL_PITCH.min), indent: 0 },
  ]
}

/** Returns the box that the content of a row may use, and its density. */
export function layOutMasterRowFrame(row: PixelRect) {
  const height = Math.min(row.height, Math.max(FULL_ROW_HEIGHT, 0.6 * row.height))
  const box = { ...row, y: row.y + (row.height - height) / 2 + TAB_OVERHANG, height: height - TAB_OVERHANG }
  return { box, density: chooseDensityForBody(box, PREFERRED_BODY) }
}

/** Places the amount, the cells and the note of a row. In a low row, the cells shrink first, and then are left out. */
export function layOutMasterRowContent(row: MasterRow, capacities: readonly Resources[]) {
  const { box, density } = layOutMasterRowFrame(row.box)
  const { title, note, bodyBox } = layOutCard(box, { title: row.name, note: row.amounts, density })
  const { x, width } = bodyBox
  const gainsFullAmount =
    note.text !== row.amounts[0] &&
    bodyBox.height >= PREFERRED_BODY.height &&
    firstTextThatFits(row.amounts, width, density.textSize) === row.amounts[0]
  // The amount gets a line of its own if it does not fit beside the name. In a single row, the name and the amount grow
  // as agents register, and the cells must not move then.
  const hasOwnLine = note.text === '' || gainsFullAmount || capacities.length === 1
  const amountHeight = hasOwnLine && bodyBox.height >= NOTE_HEIGHT ? NOTE_HEIGHT : 0
  const amountAt = amountHeight > 0 ? { x, y: bodyBox.y + amountHeight / 2 } : { x: note.x, y: title.y }
  const amount = firstTextThatFits([...row.amounts, row.cpuAmount], x + width - amountAt.x, density.textSize) ?? ''

  const maxPitch = clamp(bodyBox.height / 6, MIN_CLEAR_CELL_WIDTH + 1, CELL_PITCH.max)
  const bodies = [...(row.isOnCard ? [] : listCellVersions(capacities, width, maxPitch)), undefined].map((cells) => {
    const cellsHeight = cells ? heightOfResourceCells(cells.scale) + 2 * CELLS_MARGIN : 0
    return { cells, cellsHeight, height: amountHeight + cellsHeight + NOTE_HEIGHT }
  })
  const { body } = layOutCard(box, { title: row.name, density, bodies })
  const top = bodyBox.y + amountHeight
  const noteTop = top + (body?.cellsHeight ?? 0)
  return {
    box,
    density,
    x,
    width,
    amount: { ...amountAt, text: amount },
    bars: body?.cells && { x: x + body.cells.indent, y: top + CELLS_MARGIN, scale: body.cells.scale },
    noteY: body && noteTop + Math.min(density.lineHeight, bodyBox.y + bodyBox.height - noteTop) / 2,
  }
}
