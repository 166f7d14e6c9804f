import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { describe, expect, test } from 'vitest'
import { OverlayFigure, OverlayPanels } from '../../../../src/labs/overlays/components/OverlayFigure.tsx'
import { createBentCurveBetween } from '../../../../src/labs/overlays/layout/curves.ts'
import { layOutIdTree } from '../../../../src/labs/overlays/layout/idTree.ts'
import { findOverlayNodeAt } from '../../../../src/labs/overlays/layout/overlayLayout.ts'
import { shortestCurveOnTorus } from '../../../../src/labs/overlays/layout/torus.ts'
import { buildOverlayViewModel } from '../../../../src/labs/overlays/model/overlayViewModel.ts'
import {
  buildOverlayProgressTable,
  KADEMLIA_CANDIDATE_LABELS,
} from '../../../../src/labs/overlays/model/progressTable.ts'
import { getPrefixNextHopReason } from '../../../../src/labs/overlays/model/routingReason.ts'
import { withOverlayConfig, withOverlayNodeCount } from '../../../../src/labs/overlays/model/scenarioEdits.ts'
import { buildOverlayScene } from '../../../../src/labs/overlays/scene.ts'
import { narratedOverlayProtocol } from '../../../../src/narration/overlays/protocol.ts'
import { pointOnTravelPath, travelPathToSvg } from '../../../../src/scene/graphics/travelPath.ts'
import { createStillSceneInput } from '../../../../src/scene/sceneInput.ts'
import { overlayResult, overlayScenario } from '../../../support/overlays.ts'
import { publicScenario, recorded } from '../../../support/scenarios.ts'

const AREA = { x: 0, y: 0, width: 900, height: 450 }
const TOGGLES = { contacts: true, keys: true, route: true, messages: true }

const builtIn = (name) => publicScenario(`overlays-${name}`)
const viewModelAt = (name, step) => buildOverlayViewModel(recorded(narratedOverlayProtocol, builtIn(name)).frame(step))

function rowsAt(name, step) {
  const { request, rules } = viewModelAt(name, step)
  return buildOverlayProgressTable(request, rules).rows
}

const textsAt = (name, step) => rowsAt(name, step).map((row) => row.join(' ').trim())

/**
 * Returns each hop of a prefix overlay: the node, the number of shared digits, the part of its state that it used, and
 * the next node.
 */
function hopsAt(name, step) {
  const { hops, task } = viewModelAt(name, step).request
  return rowsAt(name, step).map(([node, digits, , next], i) => [
    node,
    digits,
    getPrefixNextHopReason(hops[i], task).source,
    next,
  ])
}

describe('the route of a request', () => {
  test('lists a node that retried only once, with its later choice', () => {
    expect(hopsAt('pastry-failure', 3)).toEqual([[36, 0, 0, 29]])
    expect(hopsAt('pastry-failure', 9)).toEqual([
      [36, 0, 0, 12],
      [12, 0, 'leaves', 21],
      [21, 2, undefined, ''],
    ])
    expect(textsAt('pastry-failure', 3)).toMatchInlineSnapshot(`
      [
        "36 0 row 0 29",
      ]
    `)
    expect(textsAt('pastry-failure', 9)).toMatchInlineSnapshot(`
      [
        "36 0 closer node 12",
        "12 0 leaf set 21",
        "21 2 closest node",
      ]
    `)
  })

  test('omits the new node for a join, and omits the join’s hops for a key transfer', () => {
    expect(textsAt('can-join', 12)).toEqual(['43 29.7 4', '4 15.6 12', '12 11.0 29', '29 0'])
    expect(textsAt('can-join', 21)).toEqual(['29 13.0 27', '27 0'])
  })

  test('distinguishes a surrogate digit from an object pointer', () => {
    expect(hopsAt('tapestry-lookup', 8).slice(2)).toEqual([
      [23, 2, 2, 21],
      [21, 2, undefined, ''],
    ])
    expect(hopsAt('tapestry-lookup', 14).slice(1)).toEqual([
      [29, 1, 'pointers', 36],
      [36, 0, undefined, ''],
    ])
    expect(textsAt('tapestry-lookup', 8).slice(2)).toMatchInlineSnapshot(`
      [
        "23 2 row 2, next digit 21",
        "21 2 the root",
      ]
    `)
    expect(textsAt('tapestry-lookup', 14).slice(1)).toMatchInlineSnapshot(`
      [
        "29 1 pointer 36",
        "36 0 the server",
      ]
    `)
  })

  test('stays visible after a Kademlia lookup has ended, with its last reply', () => {
    expect(rowsAt('kademlia-lookup', 20)[0]).toEqual([21, 1, 29, KADEMLIA_CANDIDATE_LABELS.asked])
    expect(rowsAt('kademlia-lookup', 22)[0]).toEqual([21, 1, 29, KADEMLIA_CANDIDATE_LABELS.answered])
  })
})

test('a path around the torus leaves at one edge and re-enters at the opposite edge', () => {
  const box = { x: 0, y: 0, width: 100, height: 100 }
  const from = { x: 90, y: 10 }
  const pathTo = (to) => shortestCurveOnTorus(box, from, to, (end) => createBentCurveBetween(from, end, 0))
  expect(travelPathToSvg(pathTo({ x: 10, y: 10 }))).toBe('M90 10Q95 10 100 10M0 10Q5 10 10 10')
  expect(pathTo({ x: 50, y: 50 }).pieces).toHaveLength(1)
  expect(pointOnTravelPath(pathTo({ x: 20, y: 90 }), 0.4)).toEqual({ x: expect.closeTo(2), y: expect.closeTo(2) })
  expect(pointOnTravelPath(pathTo({ x: 20, y: 90 }), 1)).toEqual({ x: 20, y: 90 })
})

test('in the tree, every key is placed between the nodes with lower and higher identifiers', () => {
  const ids = [4, 8, 18, 21, 23, 62]
  for (let key = 0; key < 64; key++) {
    const tree = layOutIdTree(ids, 6, AREA, key)
    expect(ids.map((id) => Math.sign(tree.leaves.get(id).y - tree.key.at.y))).toEqual(
      ids.map((id) => Math.sign(id - key)),
    )
  }
})

const variants = [
  ...[1, 2, 4].map((dimensions) => ({ overlay: 'can', dimensions })),
  { overlay: 'pastry', digitBits: 4 },
  { overlay: 'tapestry', digitBits: 1 },
  { overlay: 'kademlia', k: 3 },
]

describe.each([1, 200])('with %i nodes and 32-bit identifiers', (count) => {
  test.each(variants)(
    '%j draws the narrated step, and its node can be clicked',
    { tags: count > 1 ? ['slow'] : [] },
    (variant) => {
      const config = { ...variant, bits: 32, nodes: { count, placement: 'even' } }
      const actions = [
        { do: 'put', from: 0, key: 4e9, value: 'v' },
        { do: 'join', node: 4.1e9, via: 0 },
      ]
      const recording = recorded(narratedOverlayProtocol, overlayScenario(config, actions))
      for (let step = 0; step <= recording.length; step += Math.ceil(recording.length / 12)) {
        const scene = buildOverlayScene(createStillSceneInput(recording.frame(step), config, AREA, TOGGLES))
        const { picture, plan, messages } = scene
        const shapes = [OverlayPanels, OverlayFigure].map((part) => renderToStaticMarkup(createElement(part, scene)))
        expect(shapes.join() + messages.map(({ curve }) => travelPathToSvg(curve)).join()).not.toMatch(
          /NaN|Infinity|(width|height)="-/,
        )
        expect(findOverlayNodeAt(plan, plan.marks.get(picture.focusedNode).at)).toBe(picture.focusedNode)
      }
    },
  )
})

describe('changing a parameter', () => {
  test.each([4, 32, 256])('to %i nodes keeps the script valid', (count) => {
    const { config, actions } = withOverlayNodeCount(builtIn('pastry-join'), count)
    expect(overlayResult(config, actions).nodes.filter(({ member }) => member)).toHaveLength(count + 1)
  })

  test('to larger digits rounds the identifier length up to whole digits', () => {
    expect(withOverlayConfig(builtIn('pastry-join'), { digitBits: 4 }).config.bits).toBe(8)
  })
})
