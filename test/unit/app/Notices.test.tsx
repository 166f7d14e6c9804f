/** @module-tag slow */
import { act, render, screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { beforeEach, expect, test, vi } from 'vitest'
import { NoticeList } from '../../../src/app/shell/NoticeList.tsx'
import { useNotices } from '../../../src/store/notices.ts'
import { usePreferences } from '../../../src/store/preferences.ts'
import { shell } from '../locators/shell.ts'
import { dismissAllNotices, noticeTitles } from './testLab.ts'

beforeEach(() => {
  vi.useRealTimers()
  dismissAllNotices()
  usePreferences.setState({ keepsNotices: false })
})

const show: ReturnType<typeof useNotices.getState>['show'] = (notice) => act(() => useNotices.getState().show(notice))

test('errors are announced assertively and info notices politely, in permanent live regions', () => {
  const { container } = render(<NoticeList />)
  const region = (live: string) => container.querySelector(`[aria-live=${live}]`)
  expect(region('assertive')).toBeEmptyDOMElement()
  expect(region('polite')).toBeEmptyDOMElement()
  show({ kind: 'error', title: 'It is wrong', lines: ['Do this.'] })
  show({ kind: 'info', title: 'It is so', lines: [] })
  expect(region('assertive')).toHaveTextContent('It is wrongDo this.')
  expect(region('assertive').textContent).toMatchInlineSnapshot(`"Error: It is wrongDo this."`)
  expect(region('polite')).toHaveTextContent('It is so')
})

test('a notice is dismissed by its button, and its action runs once', async () => {
  render(<NoticeList />)
  const run = vi.fn()
  show({ kind: 'error', title: 'First', lines: [] })
  show({ kind: 'error', title: 'Second', lines: [], action: { label: 'Go to start', run } })
  await userEvent.click(shell.dismissNotice('First'))
  expect(noticeTitles()).toEqual(['Second'])
  await userEvent.click(screen.getByRole('button', { name: 'Go to start' }))
  expect(run).toHaveBeenCalledOnce()
  expect(noticeTitles()).toEqual([])
})

test('a long notice shows twelve lines, counts the rest, and can be focused', () => {
  render(<NoticeList />)
  const lines = Array.from({ length: 15 }, (_, i) => `actions[${i}].node: expected an identifier`)
  show({ kind: 'error', title: 'x.json cannot be opened', lines })
  expect(screen.getAllByText(/^actions/)).toHaveLength(12)
  const rest = screen.getByText(/(?<!\[)\b3\b/)
  expect(rest).toBeVisible()
  expect(rest.textContent).toMatchInlineSnapshot(`"… and 3 more"`)
  expect(screen.getByRole('group', { name: 'x.json cannot be opened' })).toHaveAttribute('tabindex', '0')
})

test('an info notice disappears after a while unless the user keeps notices, but errors and notices with an action stay', () => {
  vi.useFakeTimers()
  render(<NoticeList />)
  show({ kind: 'info', title: 'The link is copied', lines: [] })
  show({
    kind: 'info',
    title: 'A new version is ready',
    lines: [],
    action: { label: 'Reload', run: vi.fn() },
  })
  show({ kind: 'error', title: 'It is wrong', lines: [] })
  act(() => void vi.advanceTimersByTime(60_000))
  expect(noticeTitles()).toEqual(['A new version is ready', 'It is wrong'])

  usePreferences.setState({ keepsNotices: true })
  show({ kind: 'info', title: 'The link is copied', lines: [] })
  act(() => void vi.advanceTimersByTime(60_000))
  expect(noticeTitles()).toContain('The link is copied')
})

test('an info notice stays while it has the focus', () => {
  vi.useFakeTimers()
  render(<NoticeList />)
  show({ kind: 'info', title: 'The link is copied', lines: [] })
  shell.dismissNotice('The link is copied').focus()
  act(() => void vi.advanceTimersByTime(20_000))
  expect(noticeTitles()).toEqual(['The link is copied'])
  act(() => (document.activeElement as HTMLElement).blur())
  act(() => void vi.advanceTimersByTime(2_000))
  expect(noticeTitles()).toEqual([])
})
