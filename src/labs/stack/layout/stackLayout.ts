import type { Address } from '../../../engine/kernel/role.ts'
import { createMap } from '../../../engine/text/collections.ts'
import type { CombinedSystemsConfig } from '../../../protocols/stack/config.ts'
import { COMBINED_SYSTEMS_LAYERS, type CombinedSystemsLayer } from '../../../protocols/stack/layers.ts'
import { machineNamesInConfig } from '../../../protocols/stack/parts.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { clamp, type PixelRect } from '../../../scene/graphics/geometry.ts'
import { clientsOfLayer, MASTER_NODE_BY_LAYER } from '../model/layerNodes.ts'

interface StackNodeBox extends PixelRect {
  readonly node: Address
}

export interface LayerRowLayout {
  readonly layer: CombinedSystemsLayer
  /** The y coordinate of the top of the row's title. */
  readonly head: number
  /** The y coordinate of the row's cells. */
  readonly y: number
  readonly height: number
  /** The y coordinate of the horizontal line along which messages travel. The line runs below the row's cells. */
  readonly street: number
  readonly nodeBoxes: readonly StackNodeBox[]
}

export interface CombinedSystemsLayout {
  /**
   * The position of the masters and clients: to the left and right of their row, in a line above it, or hidden if
   * neither fits.
   */
  readonly masterPlacement: 'beside' | 'above' | 'none'
  readonly width: number
  /** The left edge of the first column. `right` is the right edge of the last column. */
  readonly left: number
  readonly right: number
  readonly columns: ReadonlyMap<string, PixelRect>
  readonly rows: Readonly<Record<CombinedSystemsLayer, LayerRowLayout>>
}

const NODE_BOX_HEIGHT = 22
/** The gap between the columns and the master or client boxes. Messages between layers travel through it. */
export const GAP_BESIDE_MACHINE_COLUMNS = 18

const SPACES = {
  beside: { left: 132, right: 106, above: 0, street: 27 },
  above: { left: 0, right: 0, above: 25, street: 6 },
  none: { left: 100, right: 0, above: 0, street: 4 },
} as const

/**
 * Lays out the machines as columns and the layers as rows. The layout does not depend on the step, so nothing moves.
 */
export function layOutCombinedSystems(
  config: CombinedSystemsConfig,
  width: number,
  availableHeight: number,
): CombinedSystemsLayout {
  const height = Math.min(availableHeight, 580)
  const names = machineNamesInConfig(config)
  const masterPlacement = height < 272 ? 'none' : width < 238 + 50 * names.length ? 'above' : 'beside'
  const { left, above, street } = SPACES[masterPlacement]
  const right = width - SPACES[masterPlacement].right
  const top = height > 420 ? 32 : 22
  const gap = (right - left) / names.length > 80 ? 8 : 3
  const pitch = (right - left + gap) / names.length
  const defaultHeight = (height - top) / COMBINED_SYSTEMS_LAYERS.length - above - street
  // Move some height from the Chord row to the Mesos row, whose bars need it more.
  const spare = clamp(defaultHeight - 44, 0, 14)
  let next = top
  const rows = COMBINED_SYSTEMS_LAYERS.map((layer): [CombinedSystemsLayer, LayerRowLayout] => {
    const head = next
    const rowHeight = defaultHeight + (layer === 'mesos' ? spare : layer === 'chord' ? -spare : 0)
    next += above + rowHeight + street
    const row = { layer, head, y: head + above, height: rowHeight, street: next - street / 2 }
    const placeNodeBoxes = masterPlacement === 'above' ? nodeBoxesAbove : nodeBoxesBeside
    const nodeBoxes = masterPlacement === 'none' ? [] : placeNodeBoxes(row, clientsOfLayer(layer, config), width)
    return [layer, { ...row, nodeBoxes }]
  })
  return {
    masterPlacement,
    width,
    left,
    right,
    columns: createMap(names, (_, i) => ({ x: left + i * pitch, y: 0, width: pitch - gap, height })),
    rows: Object.fromEntries(rows) as Record<CombinedSystemsLayer, LayerRowLayout>,
  }
}

const MAX_NODE_BOX_WIDTH = SPACES.beside.right - GAP_BESIDE_MACHINE_COLUMNS

function nodeBoxesBeside(
  { layer, head, street, height }: Omit<LayerRowLayout, 'nodeBoxes'>,
  clients: readonly string[],
  width: number,
): StackNodeBox[] {
  const master = MASTER_NODE_BY_LAYER[layer]
  const first = { y: street - NODE_BOX_HEIGHT / 2, width: MAX_NODE_BOX_WIDTH, height: NODE_BOX_HEIGHT }
  return [
    ...(master ? [{ ...first, node: master, x: 0, y: Math.min(first.y, head + 48) }] : []),
    ...clients
      .slice(0, 1 + Math.floor(height / (NODE_BOX_HEIGHT + 2)))
      .map((node, i) => ({ ...first, node, x: width - first.width, y: first.y - i * (NODE_BOX_HEIGHT + 3) })),
  ]
}

function nodeBoxesAbove(
  { layer, head }: Omit<LayerRowLayout, 'nodeBoxes'>,
  clients: readonly string[],
  width: number,
): StackNodeBox[] {
  let x = width + 4
  return [MASTER_NODE_BY_LAYER[layer] ?? [], clients]
    .flat()
    .map((node) => {
      const boxWidth = Math.min(MAX_NODE_BOX_WIDTH, estimateTextWidth(String(node), 13) + 14)
      x -= boxWidth + 4
      return { node, x, y: head + 1, width: boxWidth, height: NODE_BOX_HEIGHT - 2 }
    })
    .filter((box) => box.x > SPACES.none.left + 16)
}

export function machineCellRect(
  { columns, rows }: CombinedSystemsLayout,
  layer: CombinedSystemsLayer,
  machine: string,
): PixelRect {
  const { x, width } = columns.get(machine) as PixelRect
  const inset = width > 90 ? 7 : width > 54 ? 3 : 1
  return { x: x + inset, y: rows[layer].y, width: width - 2 * inset, height: rows[layer].height }
}
