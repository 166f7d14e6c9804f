import { type Mention, type MentionTargets, resolveMention } from '../../scene/mention.ts'
import type { OpenRun } from '../../store/opened.ts'

export type Mark = HTMLElement | SVGElement

/**
 * Matches the elements that represent something the narration can mention, such as a node, a message or a line of code.
 */
export const MARKS =
  '[data-node], [data-card], [data-lane-of], [data-message], [data-flying], [data-event], [data-line], [data-field], [data-key]'
const LIT = `${MARKS}, [data-lane], [data-flight], [data-pointer]`

export const mentionOf = ({ dataset }: Mark): Mention | undefined =>
  dataset.mention === undefined ? undefined : { kind: dataset.mention as Mention['kind'], text: dataset.text ?? '' }

const nodeOf = ({ dataset }: Mark) => dataset.node ?? dataset.card ?? dataset.lane ?? dataset.laneOf

function isMeant(
  mark: Mark,
  { kind, text }: Mention,
  { nodes, messages, steps, lines, fields }: MentionTargets,
): boolean {
  const { message, flight, flying, event, line, field, key, pointer } = mark.dataset
  if (key !== undefined) return kind !== 'node' && key === text
  if (line !== undefined) return lines.includes(line)
  if (event !== undefined) return steps.includes(Number(event))
  if (pointer !== undefined) {
    const [name = '', from = ''] = pointer.split(' ')
    return nodes.includes(from) && (kind === 'node' || fields.includes(name))
  }
  if (field !== undefined) {
    const owner = mark.closest<HTMLElement>('[data-inspected], [data-card]')?.dataset
    const isChanged = fields.includes(field) || mark.querySelector('s') !== null
    return kind === 'change' && isChanged && nodes.includes(owner?.inspected ?? owner?.card ?? '')
  }
  const node = nodeOf(mark)
  return node === undefined
    ? messages.some(({ id }) => id === Number(message ?? flight ?? flying))
    : nodes.includes(node)
}

/**
 * Highlights all elements that represent the same thing as `source`, and returns a function that removes the highlight.
 * It works through the data attributes that all labs set, so no figure has to re-render.
 */
export function light(page: HTMLElement, source: Mark, { frame, protocol }: OpenRun): () => void {
  const pieces = [...page.querySelectorAll<Mark>('[data-testid="narration"] [data-mention]')]
  const node = nodeOf(source)
  const own = mentionOf(source) ?? (node === undefined ? undefined : { kind: 'node' as const, text: node })
  const mentions = (own ? [own] : pieces.flatMap((piece) => mentionOf(piece) ?? []))
    .map((mention) => [mention, resolveMention(mention, frame, protocol)] as const)
    .filter((pair) => own !== undefined || isMeant(source, ...pair))
  const lit = [
    ...pieces.filter(({ dataset }) =>
      mentions.some(([{ kind, text }]) => kind === dataset.mention && text === dataset.text),
    ),
    ...[...page.querySelectorAll<Mark>(LIT)].filter((mark) => mentions.some((pair) => isMeant(mark, ...pair))),
  ]
  for (const mark of lit) mark.dataset.meant = ''
  // The style sheet dims the rest of the figure only if the pointer is outside it. Otherwise the figure would flicker
  // as the pointer crosses it.
  if (lit.length > 0) page.dataset.pointing = source.closest('[data-figure]') ? 'figure' : 'words'
  return () => {
    for (const mark of lit) delete mark.dataset.meant
    delete page.dataset.pointing
  }
}
