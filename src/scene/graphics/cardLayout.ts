import { firstTextThatFits } from './firstTextThatFits.ts'
import { estimateTextWidth, truncateTextToWidth } from './fitText.ts'
import type { PixelRect, Point } from './geometry.ts'

/** The spacing and the text sizes of a card. */
export interface CardDensity {
  name: 'roomy' | 'regular' | 'compact'
  padding: number
  titleSize: number
  textSize: number
  /** The height of the title, and of each line of text below it. */
  lineHeight: number
  radius: number
}

export const CARD_DENSITIES: readonly [CardDensity, CardDensity, CardDensity] = [
  { name: 'roomy', padding: 14, titleSize: 17, textSize: 14, lineHeight: 24, radius: 12 },
  { name: 'regular', padding: 9, titleSize: 14, textSize: 13, lineHeight: 19, radius: 10 },
  { name: 'compact', padding: 5, titleSize: 13, textSize: 13, lineHeight: 16, radius: 6 },
]

/** The space that one version of a card's body needs. */
export interface CardBodySize {
  height: number
  width?: number
}

export interface CardContent<Body extends CardBodySize = CardBodySize> {
  /** Versions of the title, longest first. If none fits, the last one is truncated or left out. */
  title: string | readonly string[]
  /** Versions of a short text in the title's line, longest first. If none fits, the card has no note. */
  note?: string | readonly string[] | undefined
  /** Whether a square in the identity's color precedes the title. */
  hasSwatch?: boolean
  /** Versions of the body, fullest first. If none fits, the card has only its title. */
  bodies?: readonly Body[] | undefined
  /** Cards side by side share the density that `chooseCardDensity` returns for all of them. */
  density?: CardDensity | undefined
}

export interface CardLayout<Body extends CardBodySize = CardBodySize> {
  density: CardDensity
  swatch: PixelRect | undefined
  title: Point & { text: string }
  /** The space that remains in the title's line. */
  note: PixelRect & { text: string }
  body: Body | undefined
  bodyBox: PixelRect
}

/** Bold text is wider than the estimate. */
const BOLD_WIDTH_FACTOR = 1.04
const TITLE_GAP = 8
/** A box whose height comes from `heightOfCard` must have space for its body. */
const ROUNDING_ERROR = 1e-6

const listVersions = (text: CardContent['note']): readonly string[] =>
  typeof text === 'string' ? [text] : (text ?? [])

/** The height of a card whose body has the given height. */
export const heightOfCard = ({ padding, lineHeight }: CardDensity, bodyHeight: number): number =>
  1.4 * padding + lineHeight + bodyHeight

/** Places a card's content. A fuller body and a longer title come before larger text. */
export function layOutCard<Body extends CardBodySize>(box: PixelRect, content: CardContent<Body>): CardLayout<Body> {
  return layOutAtDensity(box, content, content.density ?? chooseCardDensity([{ box, ...content }]))
}

/** Returns the roomiest density at which each card shows as much as it does at the smaller densities. */
export function chooseCardDensity(cards: readonly (CardContent & { box: PixelRect })[]): CardDensity {
  const compact = CARD_DENSITIES[2]
  const showsAll = (density: CardDensity, card: (typeof cards)[number]) => {
    const [layout, fullest] = [layOutAtDensity(card.box, card, density), layOutAtDensity(card.box, card, compact)]
    return (
      heightOfCard(density, 0) <= card.box.height &&
      layout.body === fullest.body &&
      layout.title.text === fullest.title.text &&
      (layout.note.text !== '' || fullest.note.text === '')
    )
  }
  return CARD_DENSITIES.find((density) => cards.every((card) => showsAll(density, card))) ?? compact
}

function layOutAtDensity<Body extends CardBodySize>(
  box: PixelRect,
  content: CardContent<Body>,
  density: CardDensity,
): CardLayout<Body> {
  const { padding, titleSize, textSize, lineHeight } = density
  const [left, width] = [box.x + Math.min(padding, box.width / 2), Math.max(0, box.width - 2 * padding)]
  const top = box.y + Math.min(0.6 * padding, (box.height - lineHeight) / 2)
  const y = top + lineHeight / 2
  const hasSwatch = content.hasSwatch && titleSize <= width
  const swatch = hasSwatch ? { x: left, y: y - titleSize / 2, width: titleSize, height: titleSize } : undefined
  const x = left + (swatch ? titleSize + TITLE_GAP - 1 : 0)
  const [titles, notes] = [listVersions(content.title), listVersions(content.note)]
  const [available, size] = [left + width - x, BOLD_WIDTH_FACTOR * titleSize]
  // A shorter title is better than a missing note.
  const shortestNoteWidth = notes.length > 0 ? estimateTextWidth(notes.at(-1) ?? '', textSize) + TITLE_GAP : 0
  const text =
    firstTextThatFits(titles, available - shortestNoteWidth, size) ??
    firstTextThatFits(titles, available, size) ??
    firstTextThatFits([truncateTextToWidth(titles.at(-1) ?? '', available, size)], available, size) ??
    ''
  const noteX = Math.min(x + estimateTextWidth(text, size) + TITLE_GAP, left + width)
  const noteBox = { x: noteX, y: top, width: left + width - noteX, height: lineHeight }
  const bodyBox = { x: left, y: top + lineHeight, width, height: Math.max(0, box.height - heightOfCard(density, 0)) }
  return {
    density,
    swatch,
    title: { x, y, text },
    note: { ...noteBox, text: firstTextThatFits(notes, noteBox.width, textSize) ?? '' },
    body: content.bodies?.find(
      (body) => heightOfCard(density, body.height) <= box.height + ROUNDING_ERROR && (body.width ?? 0) <= bodyBox.width,
    ),
    bodyBox,
  }
}
