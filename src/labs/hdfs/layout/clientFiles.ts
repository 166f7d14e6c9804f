import { columnOfRect, rowOfRect } from '../../../scene/graphics/evenDivision.ts'
import { wrapText } from '../../../scene/graphics/fitText.ts'
import { clamp, type PixelRect } from '../../../scene/graphics/geometry.ts'
import { type FileStrip, listFileStrips } from '../model/fileStrips.ts'
import type { HdfsViewModel } from '../model/hdfsViewModel.ts'
import type { ReservedBlockPositions } from '../model/reservedSlots.ts'
import { bodyOfHdfsCard, type HdfsLayout, NOTE_LINE_HEIGHT } from './hdfsLayout.ts'

/** A file on the client's card: a caption above a strip of blocks. */
export interface FileStripShape {
  readonly file: FileStrip
  readonly caption: PixelRect
  readonly strip: PixelRect
  /** The width of a full block, including the gap after it. */
  readonly blockWidth: number
}

export interface ClientCardLayout {
  /** The lines that describe the latest request, if the card is too narrow to have them beside its title. */
  readonly requestLines: readonly string[] | undefined
  /** The area below the title. */
  readonly body: PixelRect
  readonly files: readonly FileStripShape[]
  /** The last line, for the data that a read returned. Its height is 0 if it does not fit. */
  readonly footer: PixelRect
}

const CAPTION_HEIGHT = 21
const STRIP_HEIGHT = { min: 20, max: 76 } as const
/** In a row of this height, the blocks show their appended records. */
const ROW_HEIGHT_FOR_RECORDS = 69
const MIN_WIDTH_FOR_SUBTITLE = 250
const MAX_BLOCK_WIDTH = 440

/** Lays out the files in a grid. If they do not all fit, shows the page of files that contains `currentFile`. */
export function layOutClientCard(
  layout: HdfsLayout,
  viewModel: HdfsViewModel,
  { files: names, maxBlocksPerFile, appendedBlocks }: ReservedBlockPositions,
  currentFile: string | undefined,
): ClientCardLayout {
  const body = bodyOfHdfsCard(layout.client, layout)
  const isNarrow = body.width < MIN_WIDTH_FOR_SUBTITLE
  // The blocks matter more than the description of the request, if they have records or the belief card takes height.
  const hasRequestLines = isNarrow && appendedBlocks.size === 0 && !layout.isBesideBeliefs
  const top = hasRequestLines ? 2 * NOTE_LINE_HEIGHT + 2 : 0
  const minRowHeight = CAPTION_HEIGHT + STRIP_HEIGHT.min + 4
  const space = body.height - top
  // The footer gives way to a file, but takes the space that is too low for one.
  const wanted = appendedBlocks.size > 0 ? ROW_HEIGHT_FOR_RECORDS : minRowHeight
  const footerHeight = space >= wanted + 20 || (space >= 16 && space + 4 < minRowHeight) ? Math.min(20, space) : 0
  const area = { ...body, y: body.y + top, height: body.height - top - footerHeight }
  const rows = clamp(Math.floor((area.height + 4) / minRowHeight), 0, Math.max(1, names.length))
  const maxColumns = Math.floor(area.width / Math.max(110, 56 * maxBlocksPerFile))
  const columns = clamp(maxColumns, 1, Math.ceil(names.length / Math.max(1, rows)))
  const page = (name = '') => Math.floor(Math.max(0, names.indexOf(name)) / (rows * columns))
  const strips = listFileStrips(viewModel)
  const shownPage = page(currentFile ?? strips[0]?.name)
  const files = strips.flatMap((file) => {
    if (rows === 0 || page(file.name) !== shownPage) return []
    const i = names.indexOf(file.name) % (rows * columns)
    const cell = rowOfRect(columnOfRect(area, columns, 10, i % columns), rows, 4, Math.floor(i / columns))
    const height = Math.min(STRIP_HEIGHT.max, cell.height - CAPTION_HEIGHT - (rows === 1 ? 8 : 3))
    const padding = clamp(cell.height - CAPTION_HEIGHT - height - 8, 0, 6)
    return {
      file,
      caption: { ...cell, height: CAPTION_HEIGHT - 3 },
      strip: { ...cell, y: cell.y + CAPTION_HEIGHT + padding, height },
      blockWidth: Math.min(MAX_BLOCK_WIDTH, cell.width / Math.max(1, maxBlocksPerFile)),
    }
  })
  const { words = '', file: requested, isOver } = viewModel.lastRequest ?? {}
  // Directly above another file, a finished request would read as that file's caption.
  const isAboutOtherPage =
    isOver && files.length > 0 && strips.some(({ name }) => name === requested) && page(requested) !== shownPage
  return {
    requestLines: hasRequestLines && !isAboutOtherPage ? wrapText(words, body.width, 13, 2) : isNarrow ? [] : undefined,
    body,
    files,
    footer: { ...body, y: area.y + area.height, height: footerHeight },
  }
}
