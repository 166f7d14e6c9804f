import { MAPREDUCE_CLIENT } from '../../../protocols/mapreduce/state.ts'
import { estimateTextWidth, wrapText } from '../../../scene/graphics/fitText.ts'
import type { HdfsRequestSummary } from '../model/lastRequest.ts'
import type { HdfsLayout } from './hdfsLayout.ts'

/** The byte that fills the end of a block when a record does not fit. */
const PADDING = '\0'

/** A line of text on the client's card. */
export interface TextLineOnClientCard {
  readonly text: string
  readonly look: 'title' | 'ink' | 'plain' | 'data'
  readonly x: number
  readonly y: number
  readonly size: number
}

/**
 * Returns the lines that describe the latest file system request and the data that a read returned, truncated to fit
 * the card.
 */
export function layOutClientCard(
  { client, fontSizes, zoom }: HdfsLayout,
  request: HdfsRequestSummary | undefined,
): TextLineOnClientCard[] {
  const isLine = client.height < 30
  const inset = (client.width < 150 * zoom || isLine ? 9 : 14) * zoom
  const x = client.x + inset
  const width = client.width - 2 * inset
  const userPrefix = request === undefined || request.user === MAPREDUCE_CLIENT ? '' : `${request.user} `
  const summary = request === undefined ? 'no request yet' : `${userPrefix}${request.words}`
  const title = { text: MAPREDUCE_CLIENT, look: 'title', x, size: isLine ? fontSizes.text : fontSizes.title } as const
  if (isLine) {
    const y = client.y + client.height / 2 + fontSizes.text * 0.36
    const [wordsX, textX] = [
      x + estimateTextWidth(MAPREDUCE_CLIENT, fontSizes.text) + 8,
      estimateTextWidth(summary, fontSizes.text) + 8,
    ]
    const left = Math.floor((width - (wordsX - x) - textX) / estimateTextWidth('0', fontSizes.small, 'code'))
    const text = request?.text?.replaceAll('\n', ' ').slice(0, Math.max(0, left)) ?? ''
    return [
      { ...title, y },
      { text: summary, look: 'plain', x: wordsX, y, size: fontSizes.text },
      { text, look: 'data', x: wordsX + textX, y, size: fontSizes.small },
    ]
  }
  const lineHeight = fontSizes.text * 1.28
  const top = client.y + title.size + (client.height < 120 * zoom ? 4 : 8) * zoom
  const maxLines = Math.floor((client.y + client.height - top - 5 * zoom) / lineHeight)
  const first = wrapText(summary, width, fontSizes.text, Math.max(1, maxLines))
  const dataText = request?.text?.replaceAll(PADDING, '').replace(/^\n+|\n+(?=\n|$)/g, '')
  const data = dataText ? wrapText(dataText, width, fontSizes.small, Math.max(1, maxLines - first.length), 'code') : []
  const detail = request === undefined ? [] : wrapText(request.detail, width, fontSizes.small, 9).filter(Boolean)
  const hasDetail = first.length + data.length + detail.length <= maxLines
  const lines = [
    ...first.map((text) => ({ text, look: request === undefined ? 'plain' : 'ink', size: fontSizes.text }) as const),
    ...(hasDetail ? detail : []).map((text) => ({ text, look: 'plain', size: fontSizes.small }) as const),
    ...data.map((text) => ({ text, look: 'data', size: fontSizes.small }) as const),
  ]
  return [
    { ...title, y: top },
    ...lines.slice(0, Math.max(1, maxLines)).map((line, i) => ({ ...line, x, y: top + (i + 1.1) * lineHeight })),
  ]
}
