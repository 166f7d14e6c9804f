// The header needs the lecture titles at startup. They have their own file, so that the initial bundle does not include
// the lectures' contents.
export const LECTURE_1 = { id: 'lecture-1', title: 'Lecture 1', about: 'Quorums, Chord and Mesos' }
export const LECTURE_2 = { id: 'lecture-2', title: 'Lecture 2', about: 'Cloud computing, MapReduce and HDFS' }

/** The chapters, in the order of the home page. The title in a chapter's file is `title: about`. */
export const CHAPTER_TITLES = [
  { id: 'chapter-chord', title: 'Chord', about: 'Which node has the key?' },
  { id: 'chapter-quorums', title: 'Quorums', about: 'How many replicas must answer?' },
  { id: 'chapter-mesos', title: 'Mesos', about: 'How can frameworks share a cluster?' },
  { id: 'chapter-mapreduce', title: 'MapReduce', about: 'How can many machines count words?' },
  { id: 'chapter-hdfs', title: 'HDFS', about: 'How can a file outlive its disks?' },
]
