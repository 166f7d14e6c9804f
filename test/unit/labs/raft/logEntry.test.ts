import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { RaftLogEntryCell } from '../../../../src/labs/raft/components/RaftLogEntryCell.tsx'

test.each([
  ['name', 'alice', />name=alice<\/text>/],
  ['accountBalance', '1000', />acc\w*…=1000<\/text>/],
])('a log entry shows the whole value of %s=%s', (key, value, label) => {
  const entry = { term: 1, command: { do: 'put', key, value } }
  const cell = createElement(RaftLogEntryCell, { entry, is: 'open', x: 0, y: 0, width: 100, height: 52 })
  expect(renderToStaticMarkup(cell)).toMatch(label)
})
