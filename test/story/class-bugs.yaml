# A shrunk schedule for each bug of test/corpus/call-raft, as `schism search` has saved it.
votes-twice:
  seed: run/4209516816
  schedule:
    - fire n2 campaign
    - deliver n1<-n2 RequestVote
    - deliver n2<-n1 RequestVoteReply
    - fire n3 campaign
    - deliver n1<-n3 RequestVote
    - deliver n3<-n1 RequestVoteReply
vote-not-stored:
  seed: run/6
  schedule:
    - fire n3 campaign
    - deliver n1<-n3 RequestVote
    - deliver n3<-n1 RequestVoteReply
    - crash n1
    - restart n1
    - fire n2 campaign
    - deliver n1<-n2 RequestVote
    - deliver n2<-n1 RequestVoteReply
longer-log-wins:
  seed: run/0
  schedule:
    - fire n1 campaign
    - deliver n3<-n1 RequestVote
    - deliver n1<-n3 RequestVoteReply
    - request n1 put key=w value=7
    - fire n3 campaign
    - deliver n2<-n3 RequestVote
    - deliver n3<-n2 RequestVoteReply
    - request n3 put key=x value=16
    - deliver n2<-n3 AppendEntries term=2 prevIndex=0 prevTerm=0 entries=[{term:2,command:{type:put,key:x,value:16}}] commit=0
    - deliver n3<-n2 AppendEntriesReply
    - deliver n2<-n1 AppendEntries term=1 prevIndex=0 prevTerm=0 entries=[{term:1,command:{type:put,key:w,value:7}}] commit=0
    - deliver n1<-n2 AppendEntriesReply
    - fire n1 campaign
    - deliver n2<-n1 RequestVote term=3 lastIndex=1 lastTerm=1
    - deliver n1<-n2 RequestVoteReply
old-vote-counts:
  seed: run/1889050174
  schedule:
    - fire n2 campaign
    - fire n1 campaign
    - deliver n3<-n1 RequestVote
    - fire n1 campaign
    - deliver n1<-n3 RequestVoteReply
    - fire n2 campaign
    - deliver n3<-n2 RequestVote term=2 lastIndex=0 lastTerm=0
    - deliver n2<-n3 RequestVoteReply
no-previous-check:
  seed: run/4209516816
  schedule:
    - fire n3 campaign
    - deliver n1<-n3 RequestVote
    - deliver n3<-n1 RequestVoteReply
    - request n3 put key=y value=13
    - fire n1 campaign
    - deliver n2<-n1 RequestVote
    - fire n2 campaign
    - deliver n1<-n2 RequestVote
    - deliver n2<-n1 RequestVoteReply
    - request n2 put key=z value=18
    - deliver n1<-n3 AppendEntries term=1 prevIndex=0 prevTerm=0 entries=[{term:1,command:{type:put,key:y,value:13}}] commit=0
    - deliver n3<-n1 AppendEntriesReply
    - fire n3 campaign
    - deliver n1<-n3 RequestVote
    - deliver n3<-n1 RequestVoteReply
    - request n3 put key=x value=20
    - deliver n2<-n3 AppendEntries term=4 prevIndex=1 prevTerm=1 entries=[{term:4,command:{type:put,key:x,value:20}}] commit=0
always-truncates:
  seed: run/2
  skip:
    - raft/committed-entry-stays
    - raft/commit-on-majority
    - raft/one-vote-per-term
  schedule:
    - fire n3 campaign
    - deliver n2<-n3 RequestVote
    - deliver n3<-n2 RequestVoteReply
    - request n3 put key=y value=13
    - deliver n2<-n3 AppendEntries term=1 prevIndex=0 prevTerm=0 entries=[{term:1,command:{type:put,key:y,value:13}}] commit=0
    - deliver n3<-n2 AppendEntriesReply
    - deliver n2<-n3 AppendEntries
    - fire n2 campaign
    - deliver n1<-n2 RequestVote
    - deliver n2<-n1 RequestVoteReply
whole-log-matched:
  seed: run/7
  schedule:
    - fire n1 campaign
    - deliver n2<-n1 RequestVote
    - deliver n1<-n2 RequestVoteReply
    - deliver n3<-n1 AppendEntries
    - fire n3 campaign
    - deliver n2<-n3 RequestVote
    - deliver n3<-n2 RequestVoteReply
    - request n1 put key=w value=27
    - request n1 put key=x value=28
    - request n3 put key=z value=30
    - deliver n2<-n3 AppendEntries term=2 prevIndex=0 prevTerm=0 entries=[{term:2,command:{type:put,key:z,value:30}}] commit=0
    - request n3 put key=w value=31
    - deliver n1<-n3 AppendEntries
    - deliver n3<-n1 AppendEntriesReply
    - fire n2 campaign
    - deliver n1<-n2 RequestVote
    - deliver n2<-n1 RequestVoteReply
whole-log-committed:
  seed: run/7
  schedule:
    - fire n1 campaign
    - deliver n2<-n1 RequestVote
    - deliver n1<-n2 RequestVoteReply
    - request n1 put key=y value=1
    - deliver n2<-n1 AppendEntries term=1 prevIndex=0 prevTerm=0 entries=[{term:1,command:{type:put,key:y,value:1}}] commit=0
    - fire n2 campaign
    - deliver n1<-n2 RequestVote
    - deliver n2<-n1 RequestVoteReply
    - deliver n3<-n1 AppendEntries term=1 prevIndex=0 prevTerm=0 entries=[{term:1,command:{type:put,key:y,value:1}}] commit=0
    - request n2 put key=z value=2
    - fire n1 campaign
    - deliver n3<-n1 RequestVote term=3 lastIndex=1 lastTerm=1
    - deliver n1<-n3 RequestVoteReply
    - request n1 put key=w value=11
    - deliver n3<-n1 AppendEntries term=3 prevIndex=1 prevTerm=1 entries=[{term:3,command:{type:put,key:w,value:11}}] commit=0
    - deliver n1<-n3 AppendEntriesReply term=3 success=true match=2
    - request n1 put key=x value=12
    - deliver n3<-n1 AppendEntries term=3 prevIndex=2 prevTerm=3 entries=[{term:3,command:{type:put,key:x,value:12}}] commit=2
    - fire n3 campaign
    - deliver n2<-n3 RequestVote
    - deliver n3<-n2 RequestVoteReply
    - fire n3 beat
    - deliver n2<-n3 AppendEntries
    - deliver n3<-n2 AppendEntriesReply
    - deliver n2<-n3 AppendEntries
    - deliver n3<-n2 AppendEntriesReply
    - deliver n2<-n3 AppendEntries
    - deliver n3<-n2 AppendEntriesReply
    - deliver n2<-n3 AppendEntries term=4 prevIndex=0 prevTerm=0 entries=[{term:1,command:{type:put,key:y,value:1}}] commit=2
leader-counts-twice:
  seed: run/4209516816
  schedule:
    - fire n3 campaign
    - deliver n1<-n3 RequestVote
    - deliver n3<-n1 RequestVoteReply
    - request n3 put key=w value=11
    - deliver n1<-n3 AppendEntries
    - deliver n3<-n1 AppendEntriesReply
    - deliver n2<-n3 AppendEntries
    - fire n2 campaign
    - deliver n1<-n2 RequestVote
    - deliver n2<-n1 RequestVoteReply
commits-old-term:
  seed: run/0
  schedule:
    - fire n1 campaign
    - deliver n2<-n1 RequestVote
    - deliver n1<-n2 RequestVoteReply
    - request n1 put key=y value=1
    - fire n2 campaign
    - deliver n3<-n2 RequestVote
    - deliver n2<-n3 RequestVoteReply
    - request n2 put key=w value=3
    - deliver n3<-n1 AppendEntries term=1 prevIndex=0 prevTerm=0 entries=[{term:1,command:{type:put,key:y,value:1}}] commit=0
    - deliver n1<-n3 AppendEntriesReply
    - fire n1 campaign
    - deliver n3<-n1 RequestVote term=3 lastIndex=1 lastTerm=1
    - deliver n1<-n3 RequestVoteReply
    - deliver n3<-n1 AppendEntries term=3 prevIndex=1 prevTerm=1 entries=[] commit=0
    - deliver n1<-n3 AppendEntriesReply
    - deliver n3<-n1 AppendEntries term=3 prevIndex=0 prevTerm=0 entries=[{term:1,command:{type:put,key:y,value:1}}] commit=0
    - deliver n1<-n3 AppendEntriesReply
    - deliver n3<-n2 AppendEntries term=2 prevIndex=0 prevTerm=0 entries=[{term:2,command:{type:put,key:w,value:3}}] commit=0
    - deliver n2<-n3 AppendEntriesReply
    - fire n2 campaign
    - deliver n3<-n2 RequestVote
    - deliver n2<-n3 RequestVoteReply
