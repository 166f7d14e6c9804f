import { beforeAll, beforeEach, expect, it } from 'vitest'
import { guardAgainstDoubleClicks } from '../../../src/ui/controls/doubleClickGuard.ts'

let now_ms = 0

beforeAll(guardAgainstDoubleClicks)
beforeEach(() => {
  now_ms += 10_000
})

function add(tag: string, text: string): HTMLElement {
  const element = document.body.appendChild(document.createElement(tag))
  element.textContent = text
  return element
}

/** Returns whether the click reaches the element. `detail` is the browser's click count. */
function click(element: HTMLElement, detail: number, { delay_ms = 150, pointerType = 'mouse', clientX = 0 } = {}) {
  now_ms += delay_ms
  let hasArrived = false
  element.onclick = () => (hasArrived = true)
  element.dispatchEvent(new PointerEvent('pointerdown', { bubbles: true, pointerType }))
  const event = new MouseEvent('click', { bubbles: true, cancelable: true, detail, clientX })
  element.dispatchEvent(Object.defineProperty(event, 'timeStamp', { value: now_ms }))
  return hasArrived
}

it.each(['button', 'a', 'dialog'])(
  'a double or triple click does not reach a new %s, but a later click does',
  (tag) => {
    const [first, next] = [add('button', 'Delete'), add(tag, 'Delete')]
    expect([click(first, 1), click(next, 2), click(next, 3), click(next, 3, { delay_ms: 300 })]).toEqual([
      true,
      false,
      false,
      true,
    ])
  },
)

it('a button with a new label is another button, unless only a count has changed', () => {
  const button = add('button', 'Next')
  click(button, 1)
  button.textContent = 'Reveal'
  expect(click(button, 2)).toBe(false)
  button.textContent = 'Hands: 9'
  click(button, 1)
  button.textContent = 'Hands: 10'
  expect(click(button, 2)).toBe(true)
})

it.each(['mouse', 'touch'])('a step button takes many quick clicks by %s', (pointerType) => {
  const button = add('button', '')
  const results = ['Next', 'Next', 'Skip', 'Next', 'Next'].map((label, i) => {
    button.textContent = label
    return click(button, pointerType === 'mouse' ? i + 1 : 1, { pointerType })
  })
  expect(results).not.toContain(false)
})

it('a double tap is recognized without a click count', () => {
  const [first, next] = [add('button', 'Check answer'), add('button', 'New problem')]
  const reachesNext = (options: object) => {
    click(first, 1, { pointerType: 'touch', delay_ms: 1000 })
    return click(next, 1, { pointerType: 'touch', ...options })
  }
  expect([{ clientX: 8 }, { clientX: 60 }, { delay_ms: 400 }].map(reachesNext)).toEqual([false, true, true])
})

it('the keyboard, and a double click on text, are not affected', () => {
  click(add('button', 'Check answer'), 1)
  expect([click(add('button', 'New problem'), 0), click(add('p', 'Text'), 2)]).toEqual([true, true])
})
