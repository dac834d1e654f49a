description: the two keys that every scenario needs are missing
