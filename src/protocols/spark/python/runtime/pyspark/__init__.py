"""A small replacement for PySpark's RDD API. It runs every task in this process, and records the run for the lab."""

import sys

from . import shared_variables
from .conf import SparkConf
from .context import SparkContext
from .rdd import RDD
from .shared_variables import Accumulator, AccumulatorParam, Broadcast
from .storagelevel import StorageLevel
from .whole_files import SparkFiles

# Programs also import these classes from the modules in which PySpark defines them.
sys.modules.update({'pyspark.accumulators': shared_variables, 'pyspark.broadcast': shared_variables})

__all__ = [
    'RDD',
    'Accumulator',
    'AccumulatorParam',
    'Broadcast',
    'SparkConf',
    'SparkContext',
    'SparkFiles',
    'StorageLevel',
]
