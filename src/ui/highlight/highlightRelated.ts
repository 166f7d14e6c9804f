import { type Mention, type MentionTargets, resolveMention } from '../../scene/mention.ts'
import type { OpenRun } from '../../store/session/openRun.ts'

export type HighlightElement = HTMLElement | SVGElement

/**
 * Matches the elements that represent something the narration can mention, such as a node, a message or a line of code.
 */
export const MENTIONABLE_SELECTOR =
  '[data-node], [data-card], [data-lane-of], [data-message], [data-flying], [data-event], [data-line], [data-field], [data-key]'
const HIGHLIGHTABLE_SELECTOR = `${MENTIONABLE_SELECTOR}, [data-lane], [data-flight], [data-pointer]`

export const getElementMention = ({ dataset }: HighlightElement): Mention | undefined =>
  dataset.mention === undefined ? undefined : { kind: dataset.mention as Mention['kind'], text: dataset.text ?? '' }

const nodeOf = ({ dataset }: HighlightElement) => dataset.node ?? dataset.card ?? dataset.lane ?? dataset.laneOf

function matchesMention(
  element: HighlightElement,
  { kind, text }: Mention,
  { nodes, messages, steps, lines, fields }: MentionTargets,
): boolean {
  const { message, flight, flying, event, line, field, key, pointer } = element.dataset
  if (key !== undefined) return kind !== 'node' && key === text
  if (line !== undefined) return lines.includes(line)
  if (event !== undefined) return steps.includes(Number(event))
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
    ? messages.some(({ id }) => id === Number(message ?? flight ?? flying))
    : nodes.includes(node)
}

/**
 * Highlights all elements that represent the same thing as `source`, and returns a function that removes the highlight.
 * It works through the data attributes that all labs set, so no figure has to re-render.
 */
export function highlightRelated(
  page: HTMLElement,
  source: HighlightElement,
  { frame, protocol }: OpenRun,
): () => void {
  const pieces = [...page.querySelectorAll<HighlightElement>('[data-testid="narration"] [data-mention]')]
  const node = nodeOf(source)
  const own = getElementMention(source) ?? (node === undefined ? undefined : { kind: 'node' as const, text: node })
  const mentions = (own ? [own] : pieces.flatMap((piece) => getElementMention(piece) ?? []))
    .map((mention) => [mention, resolveMention(mention, frame, protocol)] as const)
    .filter((pair) => own !== undefined || matchesMention(source, ...pair))
  const highlighted = [
    ...pieces.filter(({ dataset }) =>
      mentions.some(([{ kind, text }]) => kind === dataset.mention && text === dataset.text),
    ),
    ...[...page.querySelectorAll<HighlightElement>(HIGHLIGHTABLE_SELECTOR)].filter((element) =>
      mentions.some((pair) => matchesMention(element, ...pair)),
    ),
  ]
  for (const element of highlighted) element.dataset.meant = ''
  // The style sheet dims the rest of the figure only if the pointer is outside it. Otherwise the figure would flicker
  // as the pointer crosses it.
  if (highlighted.length > 0) page.dataset.pointing = source.closest('[data-figure]') ? 'figure' : 'words'
  return () => {
    for (const element of highlighted) delete element.dataset.meant
    delete page.dataset.pointing
  }
}
