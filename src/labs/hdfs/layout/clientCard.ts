import { BLOCK_PADDING_BYTE } from '../../../protocols/hdfs/datanode/blockRecords.ts'
import { MAPREDUCE_CLIENT } from '../../../protocols/mapreduce/state.ts'
import { estimateTextWidth, wrapText } from '../../../scene/graphics/fitText.ts'
import type { Point } from '../../../scene/graphics/geometry.ts'
import { rectCenter } from '../../../scene/graphics/geometry.ts'
import { monospaceCharWidth } from '../../mapreduce/layout/text/flowTokens.ts'
import type { HdfsRequestSummary } from '../model/lastRequest.ts'
import type { HdfsLayout } from './hdfsLayout.ts'

/** A line of text on the client's card. */
interface ClientCardLine extends Point {
  readonly text: string
  readonly look: 'strong' | 'ink' | 'plain' | 'data'
  readonly fontSize: number
}

/**
 * Returns the lines that describe the latest file system request and the data that a read returned, truncated to fit
 * the card.
 */
export function layOutClientCard(
  { client, fontSizes, zoom }: HdfsLayout,
  request: HdfsRequestSummary | undefined,
): ClientCardLine[] {
  const { text: normal, small } = fontSizes
  const isLine = client.height < 30
  const inset = (client.width < 150 * zoom || isLine ? 9 : 14) * zoom
  const x = client.x + inset
  const width = client.width - 2 * inset
  const userPrefix = request === undefined || request.user === MAPREDUCE_CLIENT ? '' : `${request.user} `
  const summary = request === undefined ? 'no request yet' : `${userPrefix}${request.words}`
  const title = { text: MAPREDUCE_CLIENT, look: 'strong', x, fontSize: isLine ? normal : fontSizes.title } as const
  if (isLine) {
    const y = rectCenter(client).y + normal * 0.36
    const summaryX = x + estimateTextWidth(MAPREDUCE_CLIENT, normal) + 8
    const dataX = summaryX + estimateTextWidth(summary, normal) + 8
    const maxLength = Math.floor((x + width - dataX) / monospaceCharWidth(small))
    const text = request?.text?.replaceAll('\n', ' ').slice(0, Math.max(0, maxLength)) ?? ''
    return [
      { ...title, y },
      { text: summary, look: 'plain', x: summaryX, y, fontSize: normal },
      { text, look: 'data', x: dataX, y, fontSize: small },
    ]
  }
  const lineHeight = normal * 1.28
  const top = client.y + title.fontSize + (client.height < 120 * zoom ? 4 : 8) * zoom
  const maxLines = Math.floor((client.y + client.height - top - 5 * zoom) / lineHeight)
  const wrap = (text: string, look: ClientCardLine['look'], fontSize: number, limit: number) =>
    wrapText(text, width, fontSize, Math.max(1, limit), look === 'data' ? 'code' : 'ui').map((line) => ({
      text: line,
      look,
      fontSize,
    }))
  const first = wrap(summary, request === undefined ? 'plain' : 'ink', normal, maxLines)
  const dataText = request?.text?.replaceAll(BLOCK_PADDING_BYTE, '').replace(/^\n+|\n+(?=\n|$)/g, '')
  const data = dataText ? wrap(dataText, 'data', small, maxLines - first.length) : []
  const detail = request?.detail ? wrap(request.detail, 'plain', small, 9).filter(({ text }) => text !== '') : []
  const hasDetail = first.length + data.length + detail.length <= maxLines
  const lines = [...first, ...(hasDetail ? detail : []), ...data]
  return [
    { ...title, y: top },
    ...lines.slice(0, Math.max(1, maxLines)).map((line, i) => ({ ...line, x, y: top + (i + 1.1) * lineHeight })),
  ]
}
