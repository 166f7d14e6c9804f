import type { Page } from '@playwright/test'
import { chord } from '../locators/chord.ts'

/** Returns the position of an identifier on a ring of 64 identifiers that is drawn to scale. */
export const findPointOnRing = (page: Page, id: number) =>
  chord.ringTrack(page).evaluate(
    (ring: SVGCircleElement, angle): [number, number] => {
      const [x, y, radius] = [ring.cx.baseVal.value, ring.cy.baseVal.value, ring.r.baseVal.value]
      const point = new DOMPoint(x + radius * Math.sin(angle), y - radius * Math.cos(angle))
      const onScreen = point.matrixTransform(ring.getScreenCTM() ?? undefined)
      return [onScreen.x, onScreen.y]
    },
    (2 * Math.PI * id) / 64,
  )
