import { afterEach, beforeEach, expect, test } from 'vitest'
import { NOTICE_UNTIL_PAGE_CHANGES, showErrorNotice, showInfoNotice, useNotices } from '../../../src/store/notices.ts'

const clear = () => useNotices.setState({ notices: [] })
beforeEach(clear)
afterEach(clear)

test('showing a notice returns its id, and navigation removes only the notices that ask for it', () => {
  const id = showErrorNotice('kept', ['line'])
  showInfoNotice('removed', [], NOTICE_UNTIL_PAGE_CHANGES)
  expect(useNotices.getState().notices.map(({ kind }) => kind)).toEqual(['error', 'info'])
  useNotices.getState().clearPageNotices()
  expect(useNotices.getState().notices).toEqual([{ id, kind: 'error', title: 'kept', lines: ['line'] }])
})
