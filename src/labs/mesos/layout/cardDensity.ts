import {
  CARD_DENSITIES,
  type CardDensity,
  chooseCardDensity,
  heightOfCard,
} from '../../../scene/graphics/cardLayout.ts'
import type { Size } from '../../../scene/graphics/figureSpace.ts'

const [, REGULAR, COMPACT] = CARD_DENSITIES

/**
 * Returns the roomiest density that leaves a card's body its preferred size, or as much of it as possible. The density
 * depends on no step's content, so a card keeps its text sizes during a run.
 */
export function chooseDensityForBody(card: Size, preferred: Size): CardDensity {
  const body = {
    width: Math.min(preferred.width, card.width - 2 * REGULAR.padding),
    height: Math.min(preferred.height, Math.max(0, card.height - heightOfCard(COMPACT, 0))),
  }
  return chooseCardDensity([{ box: { x: 0, y: 0, ...card }, title: '', bodies: [body] }])
}
