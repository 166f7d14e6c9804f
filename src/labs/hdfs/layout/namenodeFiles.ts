import { max, sum } from 'd3-array'
import { formatCount, formatCountWithSeparators } from '../../../engine/text/plural.ts'
import { estimateTextWidth, truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import type { PixelRect, Point } from '../../../scene/graphics/geometry.ts'
import type {
  BlockReplicaLocation,
  HdfsBlockViewModel,
  HdfsFileViewModel,
  HdfsViewModel,
} from '../model/hdfsViewModel.ts'
import { shortenBlockId } from '../model/hdfsViewModel.ts'
import type { ReservedBlockPositions } from '../model/reservedSlots.ts'
import type { HdfsLayout } from './hdfsLayout.ts'

/**
 * A block in the namenode's metadata. It is drawn as a document icon with its replica locations, or as a small square.
 */
export interface NamenodeBlockShape extends PixelRect {
  readonly block: HdfsBlockViewModel
  readonly label: string | undefined
  readonly replicas: readonly (PixelRect & BlockReplicaLocation)[]
}

export interface NamenodeFileShape extends Point {
  readonly file: HdfsFileViewModel
  readonly name: string
  /** A caption such as "3 replicas" or "leased to w1", or the number of blocks if they are not drawn. */
  readonly caption: string
  readonly captionX: number
  readonly blocks: readonly NamenodeBlockShape[]
}

export interface NamenodeFilesLayout {
  readonly files: readonly NamenodeFileShape[]
  /** The number of files that do not fit. */
  readonly more: number
  readonly moreAt: Point
}

const widest = (texts: readonly string[], size: number) =>
  Math.max(0, ...texts.map((text) => estimateTextWidth(text, size)))

const blocksOf = (files: readonly HdfsFileViewModel[]) => files.flatMap(({ blocks }) => blocks)

const datanodesOf = (files: readonly HdfsFileViewModel[]) =>
  blocksOf(files).flatMap(({ locations }) => locations.map(({ datanode }) => datanode))

const maxReplicaCount = (files: readonly HdfsFileViewModel[]) =>
  max(blocksOf(files), ({ locations }) => locations.length) ?? 0

/** Returns the padding between the edge of the namenode's box and its text. */
export const namenodePadding = ({ map, zoom }: HdfsLayout) => (map.width < 320 * zoom ? 10 : 18) * zoom

/**
 * Lays out the files in the most detailed form that fits: with replica locations, with blocks as small squares, or with
 * block counts only.
 */
export function layOutNamenodeFiles(
  layout: HdfsLayout,
  files: readonly HdfsFileViewModel[],
  wanted: number,
): NamenodeFilesLayout {
  const { map, zoom, fontSizes, isShort } = layout
  const inset = namenodePadding(layout)
  const head = fontSizes.title * 1.25 + (isShort ? 7 : 12) * zoom
  const area = {
    x: map.x + inset,
    y: map.y + head,
    width: map.width - 2 * inset,
    height: map.height - head - (isShort ? 2 : 6) * zoom,
  }
  // Use the first layout that fits. A block may temporarily have extra replicas. The first layout wraps these into a
  // second row, and the second layout puts all replicas of a block in one row.
  const maxCount = maxReplicaCount(files)
  const shapes =
    layOutWithReplicas(area, files, wanted, Math.min(wanted, 3), layout) ??
    layOutWithReplicas(area, files, wanted, maxCount, layout) ??
    layOutInColumns(area, files, maxCount, layout) ??
    layOutInColumns(area, files, 0, layout)
  return shapes ? { files: shapes, more: 0, moreAt: area } : layOutInLines(area, files, layout)
}

/**
 * Lays out the current files at positions that stay fixed for the whole run. Returns undefined if a block has no
 * reserved position.
 */
export function layOutFilesAtReservedPositions(
  layout: HdfsLayout,
  { files, targetReplicas }: HdfsViewModel,
  slots: ReservedBlockPositions,
): NamenodeFilesLayout | undefined {
  const openFile = (name: string) => files.find((file) => file.name === name && file.isOpen)
  const whole = layOutNamenodeFiles(
    layout,
    slots.files.map((file) => ({ ...file, ...openFile(file.name), blocks: file.blocks })),
    targetReplicas,
  )
  const shapes: NamenodeFileShape[] = []
  for (const file of files) {
    const shape = whole.files.find((candidate) => candidate.file.name === file.name)
    const blocks = file.blocks.flatMap((block) => {
      const slot = shape?.blocks.find((candidate) => candidate.block.id === block.id)
      if (slot === undefined) return []
      const replicas = slot.replicas.flatMap((box, k) => {
        const place = block.locations[k]
        return place === undefined ? [] : { ...box, ...place }
      })
      return { ...slot, block, replicas }
    })
    if (shape === undefined || blocks.length < file.blocks.length) return undefined
    shapes.push({ ...shape, file, blocks })
  }
  return shapes.length === 0 ? undefined : { ...whole, files: shapes, more: 0 }
}

/** Lays out each block with its replica locations below it. Returns undefined if that does not fit. */
function layOutWithReplicas(
  area: PixelRect,
  files: readonly HdfsFileViewModel[],
  wanted: number,
  inRow: number,
  { fontSizes, zoom }: HdfsLayout,
): NamenodeFileShape[] | undefined {
  const defaultPerRow = Math.min(wanted, 3)
  // A row with more replicas than normal uses less padding, and reserves no width for the file's caption.
  const isTight = inRow > defaultPerRow
  const padding = (isTight ? 4 : 9) * zoom
  const chip = padding + Math.max(19 * zoom, widest(datanodesOf(files), fontSizes.small))
  const chipHeight = 21 * zoom
  const perRow = Math.max(1, inRow)
  const sheet = { width: 56 * zoom, height: 28 * zoom }
  const widthOf = (blocks: readonly HdfsBlockViewModel[]) =>
    sum(blocks, ({ locations }) => {
      const chips = Math.min(perRow, Math.max(defaultPerRow, locations.length))
      return Math.max(sheet.width, chips * (chip + 3 * zoom) - 3 * zoom) + 14 * zoom
    })
  const title = fontSizes.text + 8 * zoom
  const lineHeight =
    title + sheet.height + Math.ceil(maxReplicaCount(files) / perRow) * (chipHeight + 3 * zoom) + 8 * zoom
  const shapes: NamenodeFileShape[] = []
  let { x, y } = area
  for (const file of files) {
    const caption = fileCaption(file, wanted)
    const titleWidth = estimateTextWidth(isTight ? file.name : `${file.name} ${caption}`, fontSizes.text)
    const labelWidth = Math.max(widthOf(file.blocks), titleWidth + 26 * zoom) - 14 * zoom
    const overflows = () => x + labelWidth > area.x + area.width
    if (x > area.x && overflows()) {
      x = area.x
      y += lineHeight
    }
    if (overflows() || y + lineHeight - 8 * zoom > area.y + area.height) return undefined
    const name = truncateTextToWidth(file.name, labelWidth, fontSizes.text)
    const captionX = x + estimateTextWidth(name, fontSizes.text) + 8
    shapes.push({
      file,
      name,
      x,
      y: y + fontSizes.text,
      captionX,
      caption: captionX + estimateTextWidth(caption, fontSizes.text) > x + labelWidth ? '' : caption,
      blocks: file.blocks.map((block, i): NamenodeBlockShape => {
        const at = { x: x + widthOf(file.blocks.slice(0, i)), y: y + title }
        return {
          ...at,
          ...sheet,
          block,
          label: block.id,
          replicas: block.locations.map((place, k) => ({
            ...place,
            x: at.x + (k % perRow) * (chip + 3 * zoom),
            y: at.y + sheet.height + 5 * zoom + Math.floor(k / perRow) * (chipHeight + 3 * zoom),
            width: chip,
            height: chipHeight,
          })),
        }
      }),
    })
    x += labelWidth + 22 * zoom
  }
  return shapes
}

/** Bold text is wider than regular text by this factor. */
const BOLD_WIDTH_FACTOR = 1.06

/**
 * Lays out many files that have one block each, such as the output of a job. Each file gets one line, with up to
 * `places` replica locations. Returns undefined if the files do not fit.
 */
function layOutInColumns(
  area: PixelRect,
  files: readonly HdfsFileViewModel[],
  places: number,
  { fontSizes, zoom }: HdfsLayout,
): NamenodeFileShape[] | undefined {
  const [height, sheet, gap] = [20 * zoom, 26 * zoom, 2 * zoom]
  const lines = Math.min(Math.max(4, Math.ceil(files.length / 2)), Math.floor((area.height + gap) / (height + gap)))
  if (files.length < 3 || lines < 1 || files.some(({ blocks }) => blocks.length > 1)) return undefined
  const chip = widest(datanodesOf(files), fontSizes.small) + 2 * gap
  const shapes: NamenodeFileShape[] = []
  let x = area.x
  for (let first = 0; first < files.length; first += lines) {
    const column = files.slice(first, first + lines)
    const names = column.map(({ name }) => name)
    const left = x + widest(names, fontSizes.text) * BOLD_WIDTH_FACTOR + 3 * gap
    const placeX = (k: number) => left + sheet + gap + k * (chip + gap)
    if (placeX(places) > area.x + area.width) return undefined
    for (const [i, file] of column.entries()) {
      const y = area.y + i * (height + gap)
      const blocks = file.blocks.map(
        (block): NamenodeBlockShape => ({
          block,
          x: left,
          y,
          width: sheet,
          height,
          label: shortenBlockId(block.id),
          replicas: block.locations
            .slice(0, places)
            .map((place, k) => ({ ...place, x: placeX(k), y, width: chip, height })),
        }),
      )
      const baseline = y + height / 2 + fontSizes.text * 0.36
      shapes.push({ file, name: file.name, caption: '', captionX: left, x, y: baseline, blocks })
    }
    x = placeX(places) + 6 * gap
  }
  return shapes
}

/** The possible sizes of blocks that are drawn without replica locations, largest first. */
const SQUARES = [
  { width: 30, height: 24, gap: 4, isNamed: true },
  { width: 12, height: 13, gap: 3, isNamed: false },
] as const

/** Lays out each file as its name followed by its blocks, or by the number of blocks if they do not fit. */
function layOutInLines(
  area: PixelRect,
  files: readonly HdfsFileViewModel[],
  { fontSizes, zoom, isShort }: HdfsLayout,
): NamenodeFilesLayout {
  const textHeight = fontSizes.text + (isShort ? 5 : 8) * zoom
  const maxCount = Math.max(1, Math.floor(area.height / textHeight))
  const shown = files.length <= maxCount ? files : files.slice(0, maxCount - 1)
  const names = shown.map(({ name }) => name)
  const nameWidth = Math.min(0.45 * area.width, widest(names, fontSizes.text) + 10 * zoom)
  const sizes = SQUARES.map((square) => {
    const columns = Math.floor((area.width - nameWidth + square.gap * zoom) / ((square.width + square.gap) * zoom))
    const lineHeight = (square.height + square.gap) * zoom
    const heights = shown.map(({ blocks }) =>
      Math.max(textHeight, Math.ceil(blocks.length / Math.max(1, columns)) * lineHeight),
    )
    return { ...square, columns, lineHeight, heights }
  })
  const square = sizes.find(({ columns, heights }) => columns > 0 && sum(heights) <= area.height + 2)
  let y = area.y
  const shapes = shown.map((file, i): NamenodeFileShape => {
    const top = y
    y += square?.heights[i] ?? textHeight
    const name = truncateTextToWidth(file.name, nameWidth, fontSizes.text)
    const caption = square === undefined ? formatCountWithSeparators(file.blocks.length, 'block') : ''
    const at = {
      file,
      name,
      caption,
      x: area.x,
      y: top + (square?.isNamed ? square.height * zoom * 0.5 + fontSizes.text * 0.36 : fontSizes.text),
      captionX: area.x + nameWidth,
    }
    if (square === undefined) return { ...at, blocks: [] }
    const { columns, lineHeight, width, height, gap, isNamed } = square
    return {
      ...at,
      blocks: file.blocks.map((block, k) => ({
        block,
        label: isNamed ? shortenBlockId(block.id) : undefined,
        replicas: [],
        x: area.x + nameWidth + (k % columns) * (width + gap) * zoom,
        y: top + Math.floor(k / columns) * lineHeight + (isNamed ? 0 : 2 * zoom),
        width: width * zoom,
        height: height * zoom,
      })),
    }
  })
  return { files: shapes, more: files.length - shown.length, moreAt: { x: area.x, y: y + fontSizes.text } }
}

function fileCaption({ isOpen, leaseHolder, blocks }: HdfsFileViewModel, wanted: number): string {
  if (leaseHolder !== undefined) return `leased to ${leaseHolder}`
  if (!isOpen && blocks.length === 0) return 'empty'
  return isOpen ? 'being written' : formatCount(wanted, 'replica')
}
