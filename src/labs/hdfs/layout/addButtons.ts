import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import { bodyOfHdfsCard, type HdfsLayout } from './hdfsLayout.ts'

export interface AddButtonShape {
  readonly box: PixelRect
  /** Undefined if only the plus sign fits. */
  readonly text: string | undefined
}

const HEIGHT = 28
/** Low enough to keep clear of the datanodes' notes above it. */
const DATANODE_BUTTON_HEIGHT = 24
/** The width of a button without a text. */
const MIN_WIDTH = 28
const MARGIN = 4
/** The space for the titles "Client on w12", "Client", "Rack r1" and "r1". */
const TITLE_WIDTHS = { hostedClient: 104, client: 58, rack: 64, shortRack: 18 } as const

/** Returns the widest button that fits between `left` and `right`, against the right edge. */
function fitButton(texts: readonly string[], left: number, right: number, y: number, height = HEIGHT): AddButtonShape {
  const widthOf = (text: string | undefined) => (text ? estimateTextWidth(text, 13) + MIN_WIDTH + 4 : MIN_WIDTH)
  const text = texts.find((text) => left + widthOf(text) <= right)
  return { box: { x: right - widthOf(text), y, width: widthOf(text), height }, text }
}

/** Places the button in the line of the client's title. Returns undefined if the card is too narrow for both. */
export function placeAddFileButton(layout: HdfsLayout, hasHostInTitle: boolean): AddButtonShape | undefined {
  const { client } = layout
  const body = bodyOfHdfsCard(client, layout)
  const left = client.x + TITLE_WIDTHS[hasHostInTitle ? 'hostedClient' : 'client']
  const right = client.x + client.width - 2 * MARGIN
  return right - MIN_WIDTH < left ? undefined : fitButton(['File'], left, right, body.y - HEIGHT - 2)
}

/** Places the button beside a rack's name. Returns undefined if the rack is too narrow for both. */
export function placeAddDatanodeButton(label: PixelRect): AddButtonShape | undefined {
  const margin = label.width > 150 ? 2 * MARGIN : 1
  const right = label.x + label.width - margin
  if (right - MIN_WIDTH < label.x + TITLE_WIDTHS.shortRack) return undefined
  const y = label.y + Math.max(MARGIN, label.height - DATANODE_BUTTON_HEIGHT)
  return fitButton(['Datanode', 'Node'], label.x + TITLE_WIDTHS.rack, right, y, DATANODE_BUTTON_HEIGHT)
}

/** Returns the part of a line of text that ends before a button. */
export const leftOfAddButton = (line: PixelRect, button: AddButtonShape | undefined): PixelRect =>
  button ? { ...line, width: Math.max(0, button.box.x - line.x) } : line
