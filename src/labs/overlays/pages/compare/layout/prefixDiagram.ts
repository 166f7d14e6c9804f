import {
  type DhtLookupHop,
  type DhtLookupRun,
  getNodesReachedUpToStep,
} from '../../../../../page-models/overlays/compare/lookupComparison.ts'
import type { DhtId } from '../../../../../protocols/dht/identifiers.ts'
import { getIdDigitCount } from '../../../../../protocols/overlays/prefix/digits.ts'
import {
  createCrossMarkSvgPath,
  type PixelRect,
  type Point,
  rectCenter,
} from '../../../../../scene/graphics/geometry.ts'
import { rectToSvgPath, svgDiamondPath } from '../../../layout/curves.ts'
import { compareIdDigitsWithKey } from '../../../layout/digitBoxes.ts'
import { estimateDhtTextWidth } from '../../../layout/overlayLayout.ts'
import { getPrefixNextHopCandidates } from '../model/routingChoice.ts'
import type { DhtDiagramLabel, DhtDiagramLayout, DhtDiagramLayoutFunction, DhtDiagramShape } from './diagramLayout.ts'
import { createDhtDiagramLabel, createDhtPillShapedLabel, svgCirclePath } from './diagramLayout.ts'

const CELL_HEIGHT = 22
const TOP = 44
const LINE_SPACING = { least: 44, most: 100 }

/**
 * Lays out a lookup in Pastry or Tapestry, with the key's digits at the top. Each node on the path gets one line below
 * them. The line shows the node's digits, and the routing table row from which the node chooses the next hop.
 */
export const layOutPrefixRoutingDiagram: DhtDiagramLayoutFunction = (run, step, { width, height }) => {
  const path = getNodesReachedUpToStep(run, run.end)
  const availableHeight = height - TOP - 16
  const lines = Math.min(path.length, Math.max(2, 1 + Math.floor(availableHeight / LINE_SPACING.least)))
  const reached = getNodesReachedUpToStep(run, step).length
  const first = Math.max(0, Math.min(reached + 1, path.length) - lines)
  const pitch = Math.min(LINE_SPACING.most, availableHeight / Math.max(1, lines - 1))
  const digits = Math.max(0.27 * width, 10.5 * getIdDigitCount(run.workload))
  const pill = estimateDhtTextWidth(2 ** run.workload.bits) + 18
  const x = 1 + digits + pill / 2
  const parts: Partial<DhtDiagramLayout>[] = [
    {
      words: layOutDigits(run, run.key, 12, digits).words,
      shapes: [{ kind: 'key', path: svgDiamondPath({ x, y: 12 }, 6) }],
    },
  ]
  if (first > 0)
    parts.push({ words: [{ kind: 'plain', text: `+${first} earlier`, at: { x: width - 1, y: 8 }, anchor: 'end' }] })
  for (const [line, id] of path.slice(first, first + lines).entries()) {
    const at = { x, y: TOP + line * pitch }
    parts.push(
      layOutDigits(run, id, at.y, digits),
      first + line < reached
        ? { pills: [createDhtPillShapedLabel(id, at)] }
        : { words: [createDhtDiagramLabel(run, id, at)] },
    )
    const tries = run.queries.filter((hop) => getNodesReachedUpToStep(run, hop.step - 1).length === first + line + 1)
    const hop = tries.find((candidate) => candidate.step === step) ?? tries.at(-1)
    const row = { x: x + pill / 2, y: at.y - CELL_HEIGHT / 2, width: width - x - pill / 2 - 1, height: CELL_HEIGHT }
    const next = line + 1 < lines ? { x: x + 7, y: at.y + pitch - 14 } : undefined
    if (hop !== undefined && (next !== undefined || hop.isUnanswered)) parts.push(layOutTableRow(run, hop, row, next))
  }
  return {
    shapes: parts.flatMap(({ shapes = [] }) => shapes),
    arrows: parts.flatMap(({ arrows = [] }) => arrows),
    words: parts.flatMap(({ words = [] }) => words),
    pills: parts.flatMap(({ pills = [] }) => pills),
  }
}

function layOutDigits(
  { key, workload }: DhtLookupRun,
  id: DhtId,
  y: number,
  width: number,
): Pick<DhtDiagramLayout, 'shapes' | 'words'> {
  const boxes = compareIdDigitsWithKey(id, key, workload, workload.bits)
  const each = width / boxes.length
  const around = (count: number) =>
    count === 0 ? '' : rectToSvgPath({ x: 1, y: y - CELL_HEIGHT / 2, width: count * each, height: CELL_HEIGHT })
  return {
    shapes: [
      { kind: 'line', path: around(boxes.length) },
      { kind: 'owned', path: around(boxes.filter(({ isPrefix }) => isPrefix).length) },
    ],
    words: boxes.map(({ digit, isPrefix }, i) => ({
      kind: isPrefix ? 'keyDigit' : 'digit',
      text: digit,
      at: { x: 1 + (i + 0.5) * each, y },
    })),
  }
}

/** Lays out a routing table row. An entry that is too narrow for its node ID is drawn as a dot. */
function layOutTableRow(
  run: DhtLookupRun,
  hop: DhtLookupHop,
  row: PixelRect,
  next: Point | undefined,
): Partial<DhtDiagramLayout> {
  const { title, cells } = getPrefixNextHopCandidates(run, hop)
  const width = row.width / cells.length
  const boxAt = (i: number): PixelRect => ({ ...row, x: row.x + i * width, width })
  const chosen = boxAt(cells.indexOf(hop.to))
  const shapes: DhtDiagramShape[] = [
    { kind: 'cell', path: rectToSvgPath(row) },
    { kind: hop.isUnanswered ? 'cross' : 'chosen', path: rectToSvgPath(chosen) },
  ]
  const words: DhtDiagramLabel[] = [
    { kind: 'plain', text: title, at: { x: row.x + row.width, y: row.y - 8 }, anchor: 'end' },
  ]
  for (const [i, id] of cells.entries()) {
    const at = rectCenter(boxAt(i))
    if (id === undefined) words.push({ kind: 'plain', text: '–', at })
    else if (width >= estimateDhtTextWidth(2 ** run.workload.bits) + 2) words.push(createDhtDiagramLabel(run, id, at))
    else
      shapes.push(
        run.testbed.failed.has(id)
          ? { kind: 'cross', path: createCrossMarkSvgPath(at, 3) }
          : { kind: 'dot', path: svgCirclePath(at, 2) },
      )
  }
  if (next === undefined || hop.isUnanswered) return { shapes, words }
  const from = { x: rectCenter(chosen).x, y: row.y + CELL_HEIGHT }
  const y = from.y + (next.y - from.y) / 3
  return {
    shapes,
    words,
    arrows: [
      {
        leg: hop,
        curves: [{ from, control: { x: from.x, y }, control2: { x: next.x + 16, y: from.y + 2 }, to: next }],
      },
    ],
  }
}
