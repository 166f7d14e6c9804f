// Draws numbered circles over the page, each beside its target and clear of all text.
import { expect, type Page } from '@playwright/test'
import type { Callout, Side } from './picture.ts'

interface Point {
  readonly x: number
  readonly y: number
}

interface Box extends Point {
  readonly width: number
  readonly height: number
}

/** A circle, and the point on its target to which a line leads. */
interface Marker {
  readonly center: Point
  readonly tip: Point
}

const RADIUS = 15
const MIN_LINE_LENGTH = 8
const MAX_LINE_LENGTH = 60
const SEARCH_STEP = 4
/** The app does not use this color, so a reader cannot mistake a circle for a node. */
const COLOR = '#d6006c'

const DIRECTIONS: Record<Side, Point> = {
  left: { x: -1, y: 0 },
  right: { x: 1, y: 0 },
  above: { x: 0, y: -1 },
  below: { x: 0, y: 1 },
}

export async function drawCallouts(page: Page, callouts: readonly Callout[]) {
  const obstacles = await page.evaluate(findTextBoxes)
  const viewport = await page.evaluate(() => ({ x: 0, y: 0, width: innerWidth, height: innerHeight }))
  const markers: Marker[] = []
  for (const { target, side, legend } of callouts) {
    await expect(target(page), legend).toBeInViewport()
    const box = await target(page).boundingBox()
    const marker = candidateMarkers(box, side).find(
      ({ center }) =>
        contains(viewport, center) && obstacles.every((obstacle) => distance(obstacle, center) > RADIUS + 1),
    )
    if (!marker) throw new Error(`No free space for the callout "${legend}". Choose another side.`)
    markers.push(marker)
    const { x, y } = marker.center
    obstacles.push({ x: x - RADIUS, y: y - RADIUS, width: 2 * RADIUS, height: 2 * RADIUS })
  }
  await page.evaluate(addOverlay, markers.map(markerSvg).join(''))
}

/** The possible positions on one side of a box. Short lines near the middle of that side come first. */
function candidateMarkers(box: Box, side: Side): Marker[] {
  const direction = DIRECTIONS[side]
  const isVertical = direction.x === 0
  const maxShift = Math.floor((isVertical ? box.width : box.height) / 2 / SEARCH_STEP) * SEARCH_STEP
  const candidates: (Marker & { cost: number })[] = []
  for (let shift = -maxShift; shift <= maxShift; shift += SEARCH_STEP) {
    const tip = {
      x: box.x + ((1 + direction.x) * box.width) / 2 + (isVertical ? shift : 0),
      y: box.y + ((1 + direction.y) * box.height) / 2 + (isVertical ? 0 : shift),
    }
    for (let length = MIN_LINE_LENGTH; length <= MAX_LINE_LENGTH; length += SEARCH_STEP) {
      const center = {
        x: tip.x + direction.x * (length + RADIUS),
        y: tip.y + direction.y * (length + RADIUS),
      }
      // A long line could cross text, so moving along the side costs much less.
      candidates.push({ center, tip, cost: 10 * length + Math.abs(shift) })
    }
  }
  return candidates.sort((a, b) => a.cost - b.cost)
}

const contains = ({ width, height }: Box, { x, y }: Point) => Math.min(x, y, width - x, height - y) >= RADIUS

const distance = (box: Box, { x, y }: Point) =>
  Math.hypot(Math.max(box.x - x, 0, x - box.x - box.width), Math.max(box.y - y, 0, y - box.y - box.height))

const markerSvg = ({ center, tip }: Marker, index: number) => `
  <line x1="${center.x}" y1="${center.y}" x2="${tip.x}" y2="${tip.y}" stroke="${COLOR}" stroke-width="3"/>
  <circle cx="${center.x}" cy="${center.y}" r="${RADIUS - 1}" fill="${COLOR}"/>
  <text x="${center.x}" y="${center.y}" dy="0.36em" text-anchor="middle" fill="white" font-size="19"
    font-weight="700">${index + 1}</text>`

/** Runs in the browser. */
function findTextBoxes(): Box[] {
  const boxes: Box[] = []
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
  while (texts.nextNode()) {
    const parent = texts.currentNode.parentElement
    // Text for screen readers is clipped to one pixel.
    const isShown =
      parent.checkVisibility({ visibilityProperty: true, opacityProperty: true }) &&
      parent.getBoundingClientRect().width > 1
    if (!isShown || !texts.currentNode.textContent.trim()) continue
    const range = document.createRange()
    range.selectNode(texts.currentNode)
    for (const { x, y, width, height } of range.getClientRects()) boxes.push({ x, y, width, height })
  }
  return boxes
}

/** Runs in the browser. */
function addOverlay(content: string) {
  const overlay = document.createElementNS('http://www.w3.org/2000/svg', 'svg')
  overlay.style.cssText = 'position: fixed; inset: 0; width: 100vw; height: 100vh; z-index: 9999'
  overlay.innerHTML = content
  document.body.append(overlay)
}
