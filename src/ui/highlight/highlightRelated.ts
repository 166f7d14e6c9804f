import {
  findNarrationHighlightTargets,
  type ItemMentionedInNarration,
  type NarrationHighlightTargets,
} from '../../scene/mention.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'

export type HighlightableElement = HTMLElement | SVGElement

/**
 * Matches the elements that represent something the narration can mention, such as a node, a message or a line of code.
 */
export const HIGHLIGHTABLE_ELEMENT_SELECTOR =
  '[data-node], [data-card], [data-lane-of], [data-message], [data-flying], [data-arrow], [data-line], [data-field], [data-key]'
const HIGHLIGHTABLE_SELECTOR = `${HIGHLIGHTABLE_ELEMENT_SELECTOR}, [data-pointer]`

export const readMentionedItemFromElement = ({
  dataset,
}: HighlightableElement): ItemMentionedInNarration | undefined =>
  dataset.mention === undefined
    ? undefined
    : { kind: dataset.mention as ItemMentionedInNarration['kind'], text: dataset.text ?? '' }

const nodeOf = ({ dataset }: HighlightableElement) => dataset.node ?? dataset.card ?? dataset.laneOf

function matchesMention(
  element: HighlightableElement,
  { kind, text }: ItemMentionedInNarration,
  { nodes, messages, lines, fields }: NarrationHighlightTargets,
): boolean {
  const { message, arrow, flying, line, field, key, pointer } = element.dataset
  if (key !== undefined) return kind !== 'node' && key === text
  if (line !== undefined) return lines.includes(line)
  if (pointer !== undefined) {
    const [name = '', from = ''] = pointer.split(' ')
    return nodes.includes(from) && (kind === 'node' || fields.includes(name))
  }
  if (field !== undefined) {
    const owner = element.closest<HTMLElement>('[data-inspected], [data-card]')?.dataset
    const isChanged = fields.includes(field) || element.querySelector('s') !== null
    return kind === 'change' && isChanged && nodes.includes(owner?.inspected ?? owner?.card ?? '')
  }
  const node = nodeOf(element)
  return node === undefined
    ? messages.some(({ id }) => id === Number(message ?? arrow ?? flying))
    : nodes.includes(node)
}

/**
 * Highlights all elements that represent the same thing as `source`, and returns a function that removes the highlight.
 * It works through the data attributes that all labs set, so no figure has to re-render.
 */
export function highlightRelatedElements(
  page: HTMLElement,
  source: HighlightableElement,
  { frame, protocol }: LoadedRun,
): () => void {
  const pieces = [...page.querySelectorAll<HighlightableElement>('[data-testid="narration"] [data-mention]')]
  const node = nodeOf(source)
  const own =
    readMentionedItemFromElement(source) ?? (node === undefined ? undefined : { kind: 'node' as const, text: node })
  const mentions = (own ? [own] : pieces.flatMap((piece) => readMentionedItemFromElement(piece) ?? []))
    .map((mention) => [mention, findNarrationHighlightTargets(mention, frame, protocol)] as const)
    .filter((pair) => own !== undefined || matchesMention(source, ...pair))
  const highlighted = [
    ...pieces.filter(({ dataset }) =>
      mentions.some(([{ kind, text }]) => kind === dataset.mention && text === dataset.text),
    ),
    ...[...page.querySelectorAll<HighlightableElement>(HIGHLIGHTABLE_SELECTOR)].filter((element) =>
      mentions.some((pair) => matchesMention(element, ...pair)),
    ),
  ]
  for (const element of highlighted) element.dataset.meant = ''
  // Tell the style sheet whether the pointer is over the figure. If it is, the parts of the figure that are not
  // highlighted must not be dimmed, because they would flicker as the pointer moves across them.
  if (highlighted.length > 0) page.dataset.pointing = source.closest('[data-figure]') ? 'figure' : 'words'
  return () => {
    for (const element of highlighted) delete element.dataset.meant
    delete page.dataset.pointing
  }
}
