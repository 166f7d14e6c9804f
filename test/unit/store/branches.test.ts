import { describe, expect, test } from 'vitest'
import { getLoadedProtocol } from '../../../src/narration/registry.ts'
import { BranchTree } from '../../../src/store/session/branchTree.ts'
import { publicScenario } from '../../support/scenarios.ts'

const trunk = () => BranchTree.of(getLoadedProtocol('chord'), publicScenario('chord-join-50'))
const userActions = (tree: BranchTree, id: number) =>
  tree.branch(id).scenario.actions.filter(({ at_step }) => at_step !== undefined)

describe('branches', () => {
  test('a branch keeps the user actions before its fork, but not those after it', () => {
    const first = { do: 'crash', node: 8, at_step: 3 }
    const later = { do: 'drop', message: 9, at_step: 10 }
    const between = { do: 'crash', node: 20, at_step: 5 }
    const tree = trunk()
      .addBranch({ parent: 0, action: first })
      .addBranch({ parent: 1, action: later })
      .addBranch({ parent: 2, action: between })
    expect(userActions(tree, 2)).toEqual([first, later])
    expect(userActions(tree, 3)).toEqual([first, between])
  })

  test('a second user action at the same step replaces the first', () => {
    const tree = trunk()
      .addBranch({ parent: 0, action: { do: 'crash', node: 8, at_step: 5 } })
      .addBranch({ parent: 1, action: { do: 'crash', node: 20, at_step: 5 } })
    const recorder = tree.recorder(2)
    recorder.advance(Number.POSITIVE_INFINITY)
    expect(recorder.recording.step(6)).toMatchObject({ kind: 'crash', node: 20 })
    expect(recorder.recording.statusAt(8, 6)).toBe('up')
  })

  test('a branch shares the steps before its fork with its parent', () => {
    const tree = trunk()
    tree.recorder(0).advance(Number.POSITIVE_INFINITY)
    const grown = tree.addBranch({ parent: 0, action: { do: 'crash', node: 8, at_step: 10 } })
    const [parent, child] = [grown.recorder(0).recording, grown.recorder(1).recording]
    expect(child.length).toBe(10)
    expect(child.step(10)).toBe(parent.step(10))
    expect(parent.length).toBe(16)
  })
})
