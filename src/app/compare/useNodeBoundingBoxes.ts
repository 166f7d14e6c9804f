import { type RefObject, useLayoutEffect, useState } from 'react'
import type { Address } from '../../engine/kernel/role.ts'
import { unionOfRects } from '../shell/dom.ts'

/** The bounding box of a node, in percent of the figure's container. Percentages stay correct at any page zoom. */
type NodeBox = Readonly<Record<'node' | 'left' | 'top' | 'width' | 'height', string>>

/**
 * Measures the bounding boxes of the given nodes in the figure of any lab. If a node is drawn several times, uses its
 * largest shape.
 */
export function useNodeBoundingBoxes(
  stage: RefObject<HTMLElement | null>,
  nodes: readonly Address[],
): readonly NodeBox[] {
  const [boxes, setBoxes] = useState<readonly NodeBox[]>([])
  useLayoutEffect(() => {
    const element = stage.current
    if (element === null) return
    const measure = () => setBoxes(measureNodeBoxes(element, new Set(nodes.map(String))))
    measure()
    // The figure renders again once it knows its own size, which moves the nodes. So measure again after each such
    // change.
    const observer = new MutationObserver(measure)
    observer.observe(element, { subtree: true, childList: true, attributeFilter: ['width', 'height'] })
    return () => observer.disconnect()
  }, [stage, nodes])
  return boxes
}

const MAX_NODES_IF_ALL_DIFFER = 10

function measureNodeBoxes(stage: HTMLElement, nodes: ReadonlySet<string>): NodeBox[] {
  const largest = new Map<string, DOMRect>()
  const area = (box?: DOMRect) => (box ? box.width * box.height : 0)
  const shapes = [...stage.querySelectorAll<SVGElement>('svg [data-node]')]
  // If there are many nodes and all of them differ, markers would add no information and would hide the nodes.
  if (nodes.size > MAX_NODES_IF_ALL_DIFFER && shapes.every(({ dataset }) => nodes.has(dataset.node ?? ''))) return []
  for (const shape of shapes) {
    const { node = '' } = shape.dataset
    if (!nodes.has(node)) continue
    const box = paintedBox(shape)
    if (area(box) > area(largest.get(node))) largest.set(node, box)
  }
  const stageRect = stage.getBoundingClientRect()
  const toPercent = (part: number, of: number) => `${(100 * part) / of}%`
  return [...largest].map(([node, { left, top, width, height }]) => ({
    node,
    left: toPercent(left - stageRect.left, stageRect.width),
    top: toPercent(top - stageRect.top, stageRect.height),
    width: toPercent(width, stageRect.width),
    height: toPercent(height, stageRect.height),
  }))
}

/** Returns the bounds of a node's visible parts, without its transparent click area. */
function paintedBox(shape: SVGElement): DOMRect {
  const isPainted = (part: Element) => {
    const { fill, stroke } = getComputedStyle(part)
    return [fill, stroke].some((paint) => paint !== 'none' && paint !== 'rgba(0, 0, 0, 0)')
  }
  const parts = [...shape.children]
    .filter(isPainted)
    .map((part) => part.getBoundingClientRect())
    .filter(({ width }) => width > 0)
  return parts.length === 0 ? shape.getBoundingClientRect() : unionOfRects(parts)
}
