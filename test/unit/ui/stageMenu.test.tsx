/** @module-tag slow */
import { act, fireEvent, render, screen } from '@testing-library/react'
import { afterEach, expect, test, vi } from 'vitest'
import { StageFigure } from '../../../src/ui/stage/StageFigure.tsx'
import type { StageState } from '../../../src/ui/stage/useStage.ts'

const ITEMS = { datanode: ['Crash'], complete: ['Read'], unfinished: [], departed: [] }

function renderFigure(chosen?: string) {
  const stage = { box: { current: null }, size: { width: 9, height: 9 }, toggles: {}, chosen }
  render(
    <StageFigure
      stage={stage as unknown as StageState}
      label="Cluster"
      ids={Object.keys(ITEMS)}
      menuOf={(id) => ITEMS[id].map((label) => ({ label, run() {} }))}
      staticShapes={
        <>
          <g data-node="datanode">
            {['complete', 'unfinished', 'unlisted'].map((id) => (
              <g key={id} data-node={id} data-testid={id} />
            ))}
          </g>
          <g data-node="departed" data-testid="departed" />
        </>
      }
      messages={[]}
      tableView={null}
      actions={null}
    />,
  )
}

const listMenuItems = () => screen.getAllByRole('menuitem').map(({ textContent }) => textContent)

afterEach(() => {
  vi.useRealTimers()
})

test.each([
  ['unfinished', ['Crash']],
  ['unlisted', ['Crash']],
  ['complete', ['Read', 'Crash (Node datanode)']],
  ['departed', ['No actions are available now']],
])('a right click on the shape %s opens the items %j', (id, items) => {
  renderFigure()
  fireEvent.contextMenu(screen.getByTestId(id))
  expect(listMenuItems()).toEqual(items)
})

function pressLong(drift: number) {
  renderFigure()
  vi.useFakeTimers()
  const [block, finger] = [screen.getByTestId('unfinished'), { pointerType: 'touch', isPrimary: true, buttons: 1 }]
  fireEvent.pointerDown(block, { ...finger, clientX: 0, clientY: 0 })
  fireEvent.pointerMove(block, { ...finger, clientX: drift, clientY: 0 })
  act(() => void vi.advanceTimersByTime(500))
}

test('a long press on a block opens the menu of its node, even if the finger trembles', () => {
  pressLong(3)
  expect(listMenuItems()).toEqual(['Crash'])
})

test('a finger that slides away opens no menu', () => {
  pressLong(30)
  expect(screen.queryByRole('menu')).toBeNull()
})

test('the menu key on a selected block opens the menu of its node', () => {
  renderFigure('unfinished')
  fireEvent.keyDown(screen.getByRole('group'), { key: 'ContextMenu' })
  expect(listMenuItems()).toEqual(['Crash'])
})
